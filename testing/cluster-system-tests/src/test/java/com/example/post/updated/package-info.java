/**
 * The next version of the applications in "Several applications in one cluster". A parcel
 * has a further field, and the workers have a further listener. Messages and services go
 * by their simple names, so the other package makes no difference to the members.
 */
package com.example.post.updated;
