--liquibase formatted sql
--changeset clusterboot:1
CREATE TABLE IF NOT EXISTS clusterboot_node (
  cluster_name VARCHAR(300) NOT NULL,
  node_id VARCHAR(36) NOT NULL,
  format_version INTEGER NOT NULL,
  node_address VARCHAR(300) NOT NULL,
  valid_until_micros BIGINT NOT NULL,
  PRIMARY KEY (cluster_name, node_id)
);
CREATE TABLE IF NOT EXISTS clusterboot_lease (
  lease_name VARCHAR(300) NOT NULL PRIMARY KEY,
  lease_owner VARCHAR(300) NOT NULL,
  lease_token BIGINT NOT NULL,
  valid_until TIMESTAMP WITH TIME ZONE NOT NULL
);
CREATE TABLE IF NOT EXISTS clusterboot_lease_entry (
  lease_name VARCHAR(300) NOT NULL PRIMARY KEY,
  format_version INTEGER NOT NULL,
  for_token BIGINT NOT NULL,
  for_until_micros BIGINT NOT NULL,
  entry_version BIGINT NOT NULL,
  deputies VARCHAR(2000) NOT NULL,
  short_until_micros BIGINT NOT NULL,
  token_bound BIGINT NOT NULL,
  keys_free BOOLEAN NOT NULL
);
