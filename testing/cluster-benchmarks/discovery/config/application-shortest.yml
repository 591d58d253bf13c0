# Follows the profile tuned.
eureka.instance:
  lease-renewal-interval-in-seconds: 1
  lease-expiration-duration-in-seconds: 2
