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
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('#server:asynchronous', 'ASYNCHRONOUS 7729132567816299944/00000001/', 1, '1970-01-01 00:00:00+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('#server:synchronous', 'SYNCHRONOUS 7729132567816299944/00000001/', 1, '1970-01-01 00:00:00+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('#server:failed-over', 'FAILED_OVER 7729132567816299944/00000002/', 2, '2027-01-10 11:02:28.002362+00');
INSERT INTO public.clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) VALUES ('asynchronous', 'a0d980bc-471a-4713-b4ae-8e74675a3b9e', 1, 'first:7946', 1799578942687563);
INSERT INTO public.clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) VALUES ('failed-over', '2d33f30e-f732-48c9-947e-91ac0472755c', 1, 'first:7946', 1799578942754751);
INSERT INTO public.clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) VALUES ('synchronous', 'ed89d3a1-de63-4717-87d1-30785bddc9e3', 1, 'first:7946', 1799578945819374);
INSERT INTO public.clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) VALUES ('failed-over', '4bda4959-0f0b-4a45-a4d0-a9b9e30b2195', 1, 'second:7946', 1799578948071003);
ALTER TABLE ONLY public.clusterboot_lease_entry
    ADD CONSTRAINT clusterboot_lease_entry_pkey PRIMARY KEY (lease_name);
ALTER TABLE ONLY public.clusterboot_lease
    ADD CONSTRAINT clusterboot_lease_pkey PRIMARY KEY (lease_name);
ALTER TABLE ONLY public.clusterboot_node
    ADD CONSTRAINT clusterboot_node_pkey PRIMARY KEY (cluster_name, node_id);
