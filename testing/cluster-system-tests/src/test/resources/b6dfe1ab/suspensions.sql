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
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('#server:processes', 'ASYNCHRONOUS 7729132283425561419/00000001/', 1, '1970-01-01 00:00:00+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('processes#XAvp6RVaaeqiIQUz.', 'suspension/1 7258118400000', 1799578873344, '2200-01-01 00:00:00+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('processes#vvMHc0yCLKTLKYyu.', 'suspension/1 0', 1799578873656, '2027-01-17 11:01:13.656+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('processes#yTsvoT_9mi3dWOgl', 'suspension/1 4391578873736', 1799578873738, '2109-03-01 11:01:13.736+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('processes', '', 63889262, '2027-01-10 11:01:14.305404+00');
INSERT INTO public.clusterboot_lease_entry (lease_name, format_version, for_token, for_until_micros, entry_version, deputies, short_until_micros, token_bound, keys_free) VALUES ('processes', 1, 63889262, 1799578874305404, 1799578862624005, '', 1799578874305404, 1799578866937304, false);
ALTER TABLE ONLY public.clusterboot_lease_entry
    ADD CONSTRAINT clusterboot_lease_entry_pkey PRIMARY KEY (lease_name);
ALTER TABLE ONLY public.clusterboot_lease
    ADD CONSTRAINT clusterboot_lease_pkey PRIMARY KEY (lease_name);
