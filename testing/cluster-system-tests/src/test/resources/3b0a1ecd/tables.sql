CREATE TABLE public.clusterboot_lease (
    lease_name character varying(300) NOT NULL,
    lease_owner character varying(300) NOT NULL,
    lease_token bigint NOT NULL,
    valid_until timestamp with time zone NOT NULL
);
CREATE TABLE public.clusterboot_lease_entry (
    lease_name character varying(300) NOT NULL,
    format_version integer NOT NULL,
    for_token bigint NOT NULL,
    for_until_micros bigint NOT NULL,
    entry_version bigint NOT NULL,
    deputies character varying(2000) NOT NULL,
    short_until_micros bigint NOT NULL,
    token_bound bigint NOT NULL,
    keys_free boolean NOT NULL
);
CREATE TABLE public.clusterboot_node (
    cluster_name character varying(300) NOT NULL,
    node_id character varying(36) NOT NULL,
    format_version integer NOT NULL,
    node_address character varying(300) NOT NULL,
    valid_until_micros bigint NOT NULL
);
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('taken', 'first:7946#1', 63469212, '2084-07-04 14:20:12.653315+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('free', '', 63469213, '2027-01-05 14:20:13.20052+00');
INSERT INTO public.clusterboot_lease_entry (lease_name, format_version, for_token, for_until_micros, entry_version, deputies, short_until_micros, token_bound, keys_free) VALUES ('taken', 1, 63469212, 3613558812653315, 3, 'north:7946#1 south:7946#1', 3527158812653315, 3000, false);
INSERT INTO public.clusterboot_lease_entry (lease_name, format_version, for_token, for_until_micros, entry_version, deputies, short_until_micros, token_bound, keys_free) VALUES ('free', 1, 63469213, 1799158813200520, 3, '', 1799158813200520, 3000, true);
INSERT INTO public.clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) VALUES ('shop', '1436b87a-110a-4141-9c8c-aaaf77f1118a', 1, 'first:7946', 1799158843767686);
ALTER TABLE ONLY public.clusterboot_lease_entry
    ADD CONSTRAINT clusterboot_lease_entry_pkey PRIMARY KEY (lease_name);
ALTER TABLE ONLY public.clusterboot_lease
    ADD CONSTRAINT clusterboot_lease_pkey PRIMARY KEY (lease_name);
ALTER TABLE ONLY public.clusterboot_node
    ADD CONSTRAINT clusterboot_node_pkey PRIMARY KEY (cluster_name, node_id);
