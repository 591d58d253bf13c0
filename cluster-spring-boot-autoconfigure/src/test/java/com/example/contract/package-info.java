/**
 * The contract with released programs. Each test in this package and its subpackages is a
 * kind of program that was right with a release, and therefore stays right.
 * <p>
 * <b>An expectation here never changes.</b> If a test fails, mend the product. If two
 * programs conflict, one gets the default and the other a property.
 * <p>
 * The tests and their fixtures use only the public API, so that no refactoring has a
 * reason to edit them. They are named {@code <Subject>ContractTests}, and have no tag or
 * the tag {@code slow}, so that each run of CI includes them.
 * {@link com.example.contract.Members} starts their applications.
 */
package com.example.contract;
