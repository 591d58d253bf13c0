-- Replace "application" with the database user of your application.
GRANT SELECT, INSERT, UPDATE, DELETE ON clusterboot_node TO application;
GRANT SELECT, INSERT, UPDATE ON clusterboot_lease TO application;
GRANT SELECT, INSERT, UPDATE ON clusterboot_lease_entry TO application;
