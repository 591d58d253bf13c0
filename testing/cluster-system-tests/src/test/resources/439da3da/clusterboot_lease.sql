CREATE TABLE public.clusterboot_lease (
    lease_name character varying(300) NOT NULL,
    lease_owner character varying(300) NOT NULL,
    lease_token bigint NOT NULL,
    valid_until timestamp with time zone NOT NULL
);
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('Held_1', 'first:7946#1', 2, '2090-05-14 10:49:43.488179+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('expired', 'first:7946#1', 2, '2026-12-28 07:16:25.98369+00');
INSERT INTO public.clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) VALUES ('released', '', 2, '2026-12-28 07:16:25.19432+00');
ALTER TABLE ONLY public.clusterboot_lease
    ADD CONSTRAINT clusterboot_lease_pkey PRIMARY KEY (lease_name);
