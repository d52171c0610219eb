-- admindb as written by commit c5994f51 on MariaDB 10.11, without the rows of data-protection keys and sessions.
SET FOREIGN_KEY_CHECKS = 0;
-- Test values: the password of admin and editor1 is Fixture-kettle-2026x, the API token is ppt_gz1QStPqoWFdjb0M2lGg94KWRB5Vcn7y71aFYYS2lII,
-- and the key of the invitation of invited1 is 5C7EfuFiLQnvbe85lmPMj4r5lTuG9CWx-bkeUGXE97I.
CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `ProductVersion` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261127172930_Initial','9.0.23'),
('20261127225500_ProductChanges','9.0.23'),
('20261128062640_SavedFilters','9.0.23'),
('20261218160012_CommittedTransactions','9.0.23'),
('20261218161105_UtcDateJoined','9.0.23'),
('20261220011257_HiddenProducts','9.0.23'),
('20261220012925_Pictures','9.0.23'),
('20261220022353_AccountLinks','9.0.23'),
('20261220022354_StandardGroups','9.0.23'),
('20261220042937_UserLogins','9.0.23'),
('20261220111520_TitleSearch','9.0.23');
CREATE TABLE `account_links` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `hash` binary(32) NOT NULL,
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `user_id` int(11) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_account_links_hash` (`hash`),
  KEY `IX_account_links_user_id` (`user_id`),
  KEY `ix_account_links_expires_at` (`expires_at`),
  CONSTRAINT `fk_account_links_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `account_links` VALUES
(1,0x018CF78D540E431B83106B8063F7FEC1D5ED2C09460AD4385755C12257AC1259,'SignIn',101,'2027-01-01 03:00:59.965047'),
(2,0xB5ED89ABAF0FCE1FF7CAE1DADCFE03C13303FF52D71D0441130A73D3159D0242,'NewPassword',103,'2027-01-01 03:01:24.307208');
CREATE TABLE `api_tokens` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `prefix` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `hash` binary(32) NOT NULL,
  `scopes` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `owner_id` int(11) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `expires_at` datetime(6) DEFAULT NULL,
  `last_used_at` datetime(6) DEFAULT NULL,
  `revoked_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_api_tokens_hash` (`hash`),
  KEY `IX_api_tokens_owner_id` (`owner_id`),
  CONSTRAINT `fk_api_tokens_owner` FOREIGN KEY (`owner_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `api_tokens` VALUES
(1,'Fixture token','ppt_gz1QSt',0xED32ED134E49782CEA7E5DDB32E88FAFF00C8B931D5A93D615D8ACDDAF9040C5,'products:write',101,'2026-12-25 03:01:23.007493',NULL,'2026-12-25 03:01:23.076255',NULL);
CREATE TABLE `audit_log` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `at` datetime(6) NOT NULL,
  `kind` varchar(30) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `subject` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `details` varchar(2000) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_audit_log_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `audit_log` VALUES
(1,'2026-12-25 03:00:59.221848','UserAdded','command line: root','','user admin','superuser'),
(2,'2026-12-25 03:01:14.811709','SignedIn','admin','127.0.0.1','user admin',''),
(3,'2026-12-25 03:01:23.034543','TokenAdded','admin','127.0.0.1','token Fixture token','products:write'),
(4,'2026-12-25 03:01:23.512081','GroupAdded','admin','127.0.0.1','group Auditors','audit.view'),
(5,'2026-12-25 03:01:23.948218','UserAdded','admin','127.0.0.1','user editor1','as Editor'),
(6,'2026-12-25 03:01:24.287123','UserAdded','admin','127.0.0.1','user invited1','as Editor'),
(7,'2026-12-25 03:01:24.973974','SignInRefused','editor1','127.0.0.1','user editor1','wrong password');
CREATE TABLE `committed_transactions` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `started_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_committed_transactions_started_at` (`started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `committed_transactions` VALUES
('01a2ab24-fc32-7611-98a9-51e80c07f589','2026-12-25 03:00:57.524760'),
('01a2ab24-fded-7eeb-9c41-347bf37165d6','2026-12-25 03:00:57.982762'),
('01a2ab24-ffc1-76c1-b6de-515c1bd09cc5','2026-12-25 03:00:58.435095'),
('01a2ab24-ffe2-7d92-ba70-5c7a6e912aa6','2026-12-25 03:00:58.467541'),
('01a2ab24-fff2-790c-bf79-4a292114440d','2026-12-25 03:00:58.482932'),
('01a2ab24-fffc-76d9-835c-e2a88172d68a','2026-12-25 03:00:58.492681'),
('01a2ab25-0004-7d2e-8e3a-d7a2673abfbd','2026-12-25 03:00:58.500890'),
('01a2ab25-000e-7f85-8041-de72d2aed9b9','2026-12-25 03:00:58.510798'),
('01a2ab25-001b-7afb-bcf6-ba46f8f65ad1','2026-12-25 03:00:58.524195'),
('01a2ab25-0029-78b6-b587-88df0042cb44','2026-12-25 03:00:58.537771'),
('01a2ab25-002d-72e3-8d57-fff9df406376','2026-12-25 03:00:58.548786'),
('01a2ab25-003d-7f41-86b7-3ceafab6c6e1','2026-12-25 03:00:58.560742'),
('01a2ab25-0054-72bb-894e-191cd599c87b','2026-12-25 03:00:58.581120'),
('01a2ab25-00bb-7390-9eab-31db78a7fe5b','2026-12-25 03:00:58.696411'),
('01a2ab25-05a6-7339-be78-fd7ff01fe516','2026-12-25 03:00:59.942958'),
('01a2ab25-3d86-7db3-8d58-876d946bffce','2026-12-25 03:01:14.254824'),
('01a2ab25-3f84-7450-aa45-ba5dc675220b','2026-12-25 03:01:14.762748'),
('01a2ab25-47a8-76d6-af52-375d329cf5c6','2026-12-25 03:01:16.843536'),
('01a2ab25-4878-7fe0-ac01-9ecc77bd535d','2026-12-25 03:01:17.051079'),
('01a2ab25-48a3-774c-8007-e7f075c7d744','2026-12-25 03:01:17.093455'),
('01a2ab25-48af-7673-a735-b3c70c1ee233','2026-12-25 03:01:17.104512'),
('01a2ab25-48b6-710d-83dd-755e99d91b4f','2026-12-25 03:01:17.110752'),
('01a2ab25-48bf-7131-925e-0ebe7444664b','2026-12-25 03:01:17.123286'),
('01a2ab25-5fe3-7d47-959a-6074f3664fe6','2026-12-25 03:01:23.045030'),
('01a2ab25-604e-7694-a4ea-587db1f705d5','2026-12-25 03:01:23.152163'),
('01a2ab25-60b5-74c5-ae02-45dbea336227','2026-12-25 03:01:23.257126'),
('01a2ab25-60cd-7a82-848c-73fbbb196a24','2026-12-25 03:01:23.278774'),
('01a2ab25-60e1-7a52-b8cb-e4f2a357ba41','2026-12-25 03:01:23.298346'),
('01a2ab25-60ee-7f76-8675-4c1548975ed5','2026-12-25 03:01:23.312007'),
('01a2ab25-61bb-7633-af18-1cb801f30e23','2026-12-25 03:01:23.517202'),
('01a2ab25-6346-736a-add8-0a8688abbeef','2026-12-25 03:01:23.912085'),
('01a2ab25-64b6-7929-a1cc-e4dc291b1d12','2026-12-25 03:01:24.278824'),
('01a2ab25-64cd-78a1-9a01-d84eca2838b1','2026-12-25 03:01:24.302199'),
('01a2ab25-6609-755f-96a7-29ad209d3adf','2026-12-25 03:01:24.620149'),
('01a2ab25-6685-725c-add3-0a796d8fd9f3','2026-12-25 03:01:24.742789'),
('01a2ab25-676e-7923-9557-65aa259bea59','2026-12-25 03:01:24.977262');
CREATE TABLE `dead_letter_replay` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  `report` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `group_permissions` (
  `group_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`group_id`,`permission`),
  CONSTRAINT `fk_group_permissions_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `group_permissions` VALUES
(1,'products.view'),
(2,'products.add'),
(2,'products.change'),
(2,'products.delete'),
(2,'products.view'),
(3,'audit.view'),
(3,'deadletters.change'),
(3,'deadletters.delete'),
(3,'deadletters.view'),
(3,'groups.add'),
(3,'groups.change'),
(3,'groups.delete'),
(3,'groups.view'),
(3,'products.add'),
(3,'products.change'),
(3,'products.delete'),
(3,'products.view'),
(3,'tokens.add'),
(3,'tokens.delete'),
(3,'tokens.view'),
(3,'users.add'),
(3,'users.change'),
(3,'users.delete'),
(3,'users.view'),
(4,'audit.view');
CREATE TABLE `groups` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_groups_name` (`name`)
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `groups` VALUES
(3,'Administrator'),
(4,'Auditors'),
(2,'Editor'),
(1,'Viewer');
CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a2ab25-54f6-70d1-aaa5-6ab42511a059','2026-12-25 03:01:20.590665'),
('01a2ab25-55ab-704e-a4ae-05846fc712b8','2026-12-25 03:01:21.082563'),
('01a2ab25-55de-7e4c-bc95-75ca7c6cac64','2026-12-25 03:01:21.082563'),
('01a2ab25-5611-730f-9dd1-99f7d5cb01bd','2026-12-25 03:01:21.082563'),
('01a2ab25-5621-7eb1-80a5-cebbc1a888e9','2026-12-25 03:01:21.082563'),
('01a2ab25-5634-7558-b58d-a2d37451c0f5','2026-12-25 03:01:21.082563'),
('01a2ab25-5651-7b72-aeac-f779104a7861','2026-12-25 03:01:21.082563'),
('01a2ab25-5699-7021-a665-b79559cb523d','2026-12-25 03:01:21.082563'),
('01a2ab25-56a7-71d7-8bb7-b5cc63fc7d58','2026-12-25 03:01:21.082563'),
('01a2ab25-56bc-7625-a16f-30f02eeff995','2026-12-25 03:01:21.082563'),
('01a2ab25-56ce-754f-9b81-2928439d9edb','2026-12-25 03:01:21.082563'),
('01a2ab25-56e5-774e-a8fe-d24130f06d5b','2026-12-25 03:01:21.082563'),
('01a2ab25-5705-77fc-bd58-5e27ee406fb7','2026-12-25 03:01:21.082563'),
('01a2ab25-571f-7ff3-84d5-a746c5ac46b7','2026-12-25 03:01:21.082563'),
('01a2ab25-5732-7da3-8a34-1cc8bb9e915f','2026-12-25 03:01:21.082563'),
('01a2ab25-5761-7175-9315-7af5dbda87bb','2026-12-25 03:01:21.082563'),
('01a2ab25-577c-7a00-8db4-4daec37fa046','2026-12-25 03:01:21.082563'),
('01a2ab25-5792-75e5-b24a-d302d086e706','2026-12-25 03:01:21.082563');
CREATE TABLE `inbox_unacknowledged` (
  `delivery_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `fingerprint` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `applied_at` datetime(6) NOT NULL,
  PRIMARY KEY (`delivery_id`),
  KEY `ix_inbox_unacknowledged_applied_at` (`applied_at`),
  KEY `ix_inbox_unacknowledged_fingerprint` (`fingerprint`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `list_columns` (
  `user_id` int(11) NOT NULL,
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `columns` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`list`),
  CONSTRAINT `fk_list_columns_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `list_columns` VALUES
(101,'admin-password','AQAAAAIAAzRQAAAAEN1aE2bD3uzR+Ae0hvp+wgS3YLW81jMSJi7q7/7u/F/OOwTKSBIAJuPphHgS4K3R5w==');
CREATE TABLE `outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `exchange` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `type` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `body` mediumblob NOT NULL,
  `version` bigint(20) DEFAULT NULL,
  `user_id` int(11) DEFAULT NULL,
  `trace_parent` varchar(55) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `trace_state` varchar(512) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `attempts` int(11) NOT NULL,
  `next_attempt_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_outbox_message_id` (`message_id`)
) ENGINE=InnoDB AUTO_INCREMENT=24 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `pictures` (
  `name` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `width` int(11) NOT NULL,
  `height` int(11) NOT NULL,
  `size` int(11) NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `uploaded_at` datetime(6) NOT NULL,
  PRIMARY KEY (`name`),
  KEY `ix_pictures_uploaded_at` (`uploaded_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `pictures` VALUES
('566baaa8e2052c6326adc335fbe8e1bf',64,48,172,'api','2026-12-25 03:01:16.779146');
CREATE TABLE `product` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  `initial_likes` bigint(20) unsigned NOT NULL,
  `version` bigint(20) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `updated_at` datetime(6) NOT NULL,
  `hidden_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_product_hidden_at` (`hidden_at`),
  KEY `ix_product_likes` (`likes`),
  KEY `ix_product_title` (`title`),
  KEY `ix_product_updated_at` (`updated_at`)
) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1,'Stoneware mug','/pictures/mug.svg',0,0,1,'2026-12-25 03:00:57.985449','2026-12-25 03:00:57.985449',NULL),
(2,'Desk lamp','/pictures/lamp.svg',0,0,1,'2026-12-25 03:00:58.440305','2026-12-25 03:00:58.440305',NULL),
(3,'Oak chair','/pictures/chair.svg',0,0,1,'2026-12-25 03:00:58.467739','2026-12-25 03:00:58.467739',NULL),
(4,'Dotted notebook','/pictures/notebook.svg',0,0,1,'2026-12-25 03:00:58.483123','2026-12-25 03:00:58.483123',NULL),
(5,'Studio headphones','/pictures/headphones.svg',0,0,1,'2026-12-25 03:00:58.492846','2026-12-25 03:00:58.492846',NULL),
(6,'City bicycle','/pictures/bicycle.svg',0,0,1,'2026-12-25 03:00:58.501079','2026-12-25 03:00:58.501079',NULL),
(7,'Rubber plant','/pictures/plant.svg',0,0,1,'2026-12-25 03:00:58.510968','2026-12-25 03:00:58.510968',NULL),
(8,'Film camera','/pictures/camera.svg',0,0,1,'2026-12-25 03:00:58.524395','2026-12-25 03:00:58.524395',NULL),
(9,'Wall clock','/pictures/clock.svg',0,0,1,'2026-12-25 03:00:58.537943','2026-12-25 03:00:58.537943',NULL),
(10,'Canvas backpack','/pictures/backpack.svg',0,0,1,'2026-12-25 03:00:58.549051','2026-12-25 03:00:58.549051',NULL),
(11,'Cast-iron teapot','/pictures/teapot.svg',0,0,1,'2026-12-25 03:00:58.564230','2026-12-25 03:00:58.564230',NULL),
(12,'Travel guitar','/pictures/guitar.svg',0,0,1,'2026-12-25 03:00:58.581292','2026-12-25 03:00:58.581292',NULL),
(13,'Straße 🍵 茶, renamed','/pictures/teapot.svg',3,0,2,'2026-12-25 03:01:16.846446','2026-12-25 03:01:23.189350',NULL),
(14,'The \"Big\" pan \\ 100%','/pictures/mug.svg',3,0,1,'2026-12-25 03:01:17.051408','2026-12-25 03:01:17.051408',NULL),
(15,'Hidden teapot','/pictures/mug.svg',3,0,2,'2026-12-25 03:01:17.093838','2026-12-25 03:01:23.261741','2026-12-25 03:01:23.261741'),
(17,'Shown again','/pictures/mug.svg',3,0,3,'2026-12-25 03:01:17.110990','2026-12-25 03:01:23.299901',NULL),
(18,'With a photo','http://localhost:26052/pictures/566baaa8e2052c6326adc335fbe8e1bf.webp',3,0,1,'2026-12-25 03:01:17.123669','2026-12-25 03:01:17.123669',NULL);
CREATE TABLE `product_changes` (
  `slot` int(11) NOT NULL,
  `changes` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_changes` VALUES
(0,1062505037450),
(1,11),
(16,12),
(30,2);
CREATE TABLE `product_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `product_id` int(11) NOT NULL,
  `version` bigint(20) NOT NULL,
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `likes` bigint(20) unsigned NOT NULL DEFAULT 0,
  `initial_likes` bigint(20) unsigned NOT NULL DEFAULT 0,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `changed_at` datetime(6) NOT NULL,
  `hidden` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_history_product_version` (`product_id`,`version`),
  KEY `ix_product_history_changed_at` (`changed_at`),
  KEY `ix_product_history_kind` (`kind`)
) ENGINE=InnoDB AUTO_INCREMENT=24 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_history` VALUES
(1,1,1,'Created','Stoneware mug','/pictures/mug.svg',0,0,'seed','2026-12-25 03:00:57.985449',0),
(2,2,1,'Created','Desk lamp','/pictures/lamp.svg',0,0,'seed','2026-12-25 03:00:58.440305',0),
(3,3,1,'Created','Oak chair','/pictures/chair.svg',0,0,'seed','2026-12-25 03:00:58.467739',0),
(4,4,1,'Created','Dotted notebook','/pictures/notebook.svg',0,0,'seed','2026-12-25 03:00:58.483123',0),
(5,5,1,'Created','Studio headphones','/pictures/headphones.svg',0,0,'seed','2026-12-25 03:00:58.492846',0),
(6,6,1,'Created','City bicycle','/pictures/bicycle.svg',0,0,'seed','2026-12-25 03:00:58.501079',0),
(7,7,1,'Created','Rubber plant','/pictures/plant.svg',0,0,'seed','2026-12-25 03:00:58.510968',0),
(8,8,1,'Created','Film camera','/pictures/camera.svg',0,0,'seed','2026-12-25 03:00:58.524395',0),
(9,9,1,'Created','Wall clock','/pictures/clock.svg',0,0,'seed','2026-12-25 03:00:58.537943',0),
(10,10,1,'Created','Canvas backpack','/pictures/backpack.svg',0,0,'seed','2026-12-25 03:00:58.549051',0),
(11,11,1,'Created','Cast-iron teapot','/pictures/teapot.svg',0,0,'seed','2026-12-25 03:00:58.564230',0),
(12,12,1,'Created','Travel guitar','/pictures/guitar.svg',0,0,'seed','2026-12-25 03:00:58.581292',0),
(13,13,1,'Created','Straße 🍵 茶','/pictures/mug.svg',0,0,'api','2026-12-25 03:01:16.846446',0),
(14,14,1,'Created','The \"Big\" pan \\ 100%','/pictures/mug.svg',0,0,'api','2026-12-25 03:01:17.051408',0),
(15,15,1,'Created','Hidden teapot','/pictures/mug.svg',0,0,'api','2026-12-25 03:01:17.093838',0),
(16,16,1,'Created','Deleted vase','/pictures/mug.svg',0,0,'api','2026-12-25 03:01:17.104712',0),
(17,17,1,'Created','Shown again','/pictures/mug.svg',0,0,'api','2026-12-25 03:01:17.110990',0),
(18,18,1,'Created','With a photo','http://localhost:26052/pictures/566baaa8e2052c6326adc335fbe8e1bf.webp',0,0,'api','2026-12-25 03:01:17.123669',0),
(19,13,2,'Updated','Straße 🍵 茶, renamed','/pictures/teapot.svg',3,0,'token: Fixture token','2026-12-25 03:01:23.189350',0),
(20,15,2,'Updated','Hidden teapot','/pictures/mug.svg',3,0,'api','2026-12-25 03:01:23.261741',1),
(21,17,2,'Updated','Shown again','/pictures/mug.svg',3,0,'api','2026-12-25 03:01:23.280253',1),
(22,17,3,'Updated','Shown again','/pictures/mug.svg',3,0,'api','2026-12-25 03:01:23.299901',0),
(23,16,2,'Deleted','Deleted vase','/pictures/mug.svg',3,0,'api','2026-12-25 03:01:23.313513',0);
CREATE TABLE `product_likes_hourly` (
  `product_id` int(11) NOT NULL,
  `hour` datetime NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  PRIMARY KEY (`product_id`,`hour`),
  KEY `ix_product_likes_hourly_hour` (`hour`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_likes_hourly` VALUES
(13,'2026-12-25 03:00:00',3),
(14,'2026-12-25 03:00:00',3),
(15,'2026-12-25 03:00:00',3),
(16,'2026-12-25 03:00:00',3),
(17,'2026-12-25 03:00:00',3),
(18,'2026-12-25 03:00:00',3);
CREATE TABLE `protection_keys` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `xml` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `reconcile_fence` (
  `id` int(11) NOT NULL,
  `run` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `corrections` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `saved_filters` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `user_id` int(11) NOT NULL,
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `name` varchar(80) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `query` varchar(1500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_saved_filters_user_list_name` (`user_id`,`list`,`name`),
  CONSTRAINT `fk_saved_filters_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `saved_filters` VALUES
(1,101,'products','Hidden ones','?state=hidden&sort=title');
CREATE TABLE `sessions` (
  `id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int(11) NOT NULL,
  `stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_seen_at` datetime(6) NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `browser` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  KEY `IX_sessions_user_id` (`user_id`),
  KEY `ix_sessions_started_at` (`started_at`),
  CONSTRAINT `fk_sessions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `sign_in_failures` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `account` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_sign_in_failures_account` (`account`,`at`),
  KEY `ix_sign_in_failures_address` (`address`,`at`),
  KEY `ix_sign_in_failures_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `sign_in_failures` VALUES
(2,'EDITOR1','127.0.0.1','2026-12-25 03:01:24.741638');
CREATE TABLE `user_groups` (
  `user_id` int(11) NOT NULL,
  `group_id` int(11) NOT NULL,
  PRIMARY KEY (`user_id`,`group_id`),
  KEY `IX_user_groups_group_id` (`group_id`),
  CONSTRAINT `fk_user_groups_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE,
  CONSTRAINT `fk_user_groups_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `user_groups` VALUES
(102,2),
(103,2);
CREATE TABLE `user_logins` (
  `issuer` varchar(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `subject` varchar(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int(11) NOT NULL,
  PRIMARY KEY (`issuer`,`subject`),
  KEY `IX_user_logins_user_id` (`user_id`),
  CONSTRAINT `fk_user_logins_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `user_permissions` (
  `user_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`permission`),
  CONSTRAINT `fk_user_permissions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `users` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `is_staff` tinyint(1) NOT NULL DEFAULT 0,
  `is_superuser` tinyint(1) NOT NULL DEFAULT 0,
  `is_active` tinyint(1) NOT NULL DEFAULT 1,
  `last_login` datetime(6) DEFAULT NULL,
  `date_joined` datetime(6) NOT NULL DEFAULT utc_timestamp(6),
  `username` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `normalized_username` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `email` varchar(254) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `password_hash` varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `security_stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `concurrency_stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_users_email` (`email`),
  UNIQUE KEY `ux_users_username` (`normalized_username`)
) ENGINE=InnoDB AUTO_INCREMENT=104 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `users` VALUES
(1,'Ada Allen',0,0,1,NULL,'2026-12-25 03:00:57.449173','ada.allen','ADA.ALLEN','ada.allen@example.com',NULL,'ccc8239aa6f541fe821954ca27029636','7aa065d6-db92-4bf4-b493-2c219c86b69b'),
(2,'Alan Allen',0,0,1,NULL,'2026-12-25 03:00:57.449277','alan.allen','ALAN.ALLEN','alan.allen@example.com',NULL,'db514eb45b5a4fd293a218470fe54ff1','83eb0e65-c9f6-44fa-bd28-360141a4bc9f'),
(3,'Barbara Allen',0,0,1,NULL,'2026-12-25 03:00:57.449287','barbara.allen','BARBARA.ALLEN','barbara.allen@example.com',NULL,'629a6bce691645b9b0476b8eb1c83125','16251a19-04f1-42c6-901a-8547d893b69e'),
(4,'Donald Allen',0,0,1,NULL,'2026-12-25 03:00:57.449290','donald.allen','DONALD.ALLEN','donald.allen@example.com',NULL,'51fc849b1bb944f8963ff328b9bc3e3e','663e73af-8eca-4184-847e-1cbedf0f1c69'),
(5,'Edsger Allen',0,0,1,NULL,'2026-12-25 03:00:57.449292','edsger.allen','EDSGER.ALLEN','edsger.allen@example.com',NULL,'6a43c514fc58404db56112115968af61','86adcd14-5fe2-44d5-9bbd-12ce8193f171'),
(6,'Frances Allen',0,0,1,NULL,'2026-12-25 03:00:57.449295','frances.allen','FRANCES.ALLEN','frances.allen@example.com',NULL,'8ee4d38926c041ed92845f232800cd05','cf3c53f0-1c8c-432b-a9a6-8bbd763900a5'),
(7,'Grace Allen',0,0,1,NULL,'2026-12-25 03:00:57.449297','grace.allen','GRACE.ALLEN','grace.allen@example.com',NULL,'a683751151984d03a2e13dc90ba68aaa','db1f1206-4459-4fb9-b712-8ab6c4bf6ce1'),
(8,'John Allen',0,0,1,NULL,'2026-12-25 03:00:57.449300','john.allen','JOHN.ALLEN','john.allen@example.com',NULL,'605fb574f51e4d9e82b11fdeb8714cba','89c646b9-58d7-4e48-86d0-52f7b07d0289'),
(9,'Katherine Allen',0,0,1,NULL,'2026-12-25 03:00:57.449302','katherine.allen','KATHERINE.ALLEN','katherine.allen@example.com',NULL,'01b72cda033c45cd9c8ce01b88c0a791','4529018e-f835-4a40-a151-931bc535d8ab'),
(10,'Tim Allen',0,0,1,NULL,'2026-12-25 03:00:57.449416','tim.allen','TIM.ALLEN','tim.allen@example.com',NULL,'69072277ee0144e4a16d16695a2865a9','27218e06-92c1-4b91-bf92-73449ded4cbe'),
(11,'Ada Backus',0,0,1,NULL,'2026-12-25 03:00:57.449419','ada.backus','ADA.BACKUS','ada.backus@example.com',NULL,'2394a5356d0a49daaa2641bc867e11a6','304db2ac-cf47-4968-945f-3928c63c1bd4'),
(12,'Alan Backus',0,0,1,NULL,'2026-12-25 03:00:57.449441','alan.backus','ALAN.BACKUS','alan.backus@example.com',NULL,'9d8a8dd915af49f58530e256db6d6229','03a4b4ae-186e-42b0-a2c0-a4b680c3dab1'),
(13,'Barbara Backus',0,0,1,NULL,'2026-12-25 03:00:57.449444','barbara.backus','BARBARA.BACKUS','barbara.backus@example.com',NULL,'837cae5d69d2497aa2cd70ba7db84805','d605dd34-440c-42d7-9016-08cdc22c320f'),
(14,'Donald Backus',0,0,1,NULL,'2026-12-25 03:00:57.449446','donald.backus','DONALD.BACKUS','donald.backus@example.com',NULL,'20f3e7408e28411c800f972420ac8738','28b3eacc-f834-456e-9b65-a53efeb4ab14'),
(15,'Edsger Backus',0,0,1,NULL,'2026-12-25 03:00:57.449449','edsger.backus','EDSGER.BACKUS','edsger.backus@example.com',NULL,'7e1128b3b4cc45f982d6f735bc87f9a2','a3c39ba7-4a80-4ee0-a951-110f843c4757'),
(16,'Frances Backus',0,0,1,NULL,'2026-12-25 03:00:57.449451','frances.backus','FRANCES.BACKUS','frances.backus@example.com',NULL,'4d59162497ac44ebbe7da810e611a430','fe674d33-e974-4b0c-9299-4fe68c297831'),
(17,'Grace Backus',0,0,1,NULL,'2026-12-25 03:00:57.449454','grace.backus','GRACE.BACKUS','grace.backus@example.com',NULL,'33ee0f51c2aa445495681363cd25c4a0','534da5fd-0b1d-4e96-8088-0246d93fe481'),
(18,'John Backus',0,0,1,NULL,'2026-12-25 03:00:57.449456','john.backus','JOHN.BACKUS','john.backus@example.com',NULL,'d51ebccde9ab478ba4c4bde141bde11b','35943db8-073a-4791-af4c-38649c455924'),
(19,'Katherine Backus',0,0,1,NULL,'2026-12-25 03:00:57.449459','katherine.backus','KATHERINE.BACKUS','katherine.backus@example.com',NULL,'8efeba3c2c28459c87294eaca52ed82c','15c72c04-99d1-4435-93a1-712467e86d9c'),
(20,'Tim Backus',0,0,1,NULL,'2026-12-25 03:00:57.449461','tim.backus','TIM.BACKUS','tim.backus@example.com',NULL,'a5837da444e0422aa785005a8d79cf2d','c25dd1c8-4238-459e-ba20-88d7312f5e3f'),
(21,'Ada Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449464','ada.dijkstra','ADA.DIJKSTRA','ada.dijkstra@example.com',NULL,'e6613bbde92b455b9e3b8f6136930955','a37aa37a-17e5-47aa-b3ea-9c216036a521'),
(22,'Alan Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449466','alan.dijkstra','ALAN.DIJKSTRA','alan.dijkstra@example.com',NULL,'850763c9e32247c98339b207dbb11e1b','5bef86f6-6b8c-4ac6-b93d-674245ef58a1'),
(23,'Barbara Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449477','barbara.dijkstra','BARBARA.DIJKSTRA','barbara.dijkstra@example.com',NULL,'bee9dbec3abd493b932262e24ebcb48e','920aa824-1746-48ac-8555-6612028727a4'),
(24,'Donald Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449480','donald.dijkstra','DONALD.DIJKSTRA','donald.dijkstra@example.com',NULL,'15479a7fbcf34ba194c0cbe37e9e02d5','9c899dd0-1ebe-4dd5-aee9-1bd1e8682872'),
(25,'Edsger Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449482','edsger.dijkstra','EDSGER.DIJKSTRA','edsger.dijkstra@example.com',NULL,'4163e9c820564c6ba78c727cb2f44a04','82dc35ad-79b7-451e-a5d4-d10d38f75444'),
(26,'Frances Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449485','frances.dijkstra','FRANCES.DIJKSTRA','frances.dijkstra@example.com',NULL,'3fe0f0ce7d004c52a1feca599a9db2a2','b92544f7-8076-4a67-96e0-0b171b1e8646'),
(27,'Grace Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449488','grace.dijkstra','GRACE.DIJKSTRA','grace.dijkstra@example.com',NULL,'78eb1fb472894f5abb355c7415992969','fb3f0560-7481-42b8-b308-747e8476bf74'),
(28,'John Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449490','john.dijkstra','JOHN.DIJKSTRA','john.dijkstra@example.com',NULL,'bbad7d231e424386a984a8698e69bdb9','52b9bb4d-7cff-4743-92a7-bae945168419'),
(29,'Katherine Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449493','katherine.dijkstra','KATHERINE.DIJKSTRA','katherine.dijkstra@example.com',NULL,'6df074ffc4e44c44b23a12d96023447a','d46b47fe-8c59-47c1-80ea-002d5293f6e5'),
(30,'Tim Dijkstra',0,0,1,NULL,'2026-12-25 03:00:57.449495','tim.dijkstra','TIM.DIJKSTRA','tim.dijkstra@example.com',NULL,'3199df82d3d3491ba2a5e288824be99a','ad0dc31b-dbe5-4aa1-b6b9-51a65076cf88'),
(31,'Ada Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449498','ada.hamilton','ADA.HAMILTON','ada.hamilton@example.com',NULL,'81aead46a28c42f699381a29a4c9b378','896222d2-d276-4e95-a530-46c6b80afd21'),
(32,'Alan Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449500','alan.hamilton','ALAN.HAMILTON','alan.hamilton@example.com',NULL,'ed1fb929000a4ad2b1d0f854460dce63','574213d7-a97f-4297-aad3-8ad1a8070e2f'),
(33,'Barbara Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449509','barbara.hamilton','BARBARA.HAMILTON','barbara.hamilton@example.com',NULL,'681ee4c80f47451ea0aaefad95d39fb9','ec3c9343-a087-4f33-9e3e-0df98db40156'),
(34,'Donald Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449512','donald.hamilton','DONALD.HAMILTON','donald.hamilton@example.com',NULL,'5ad0d6374d61406d86eae1eb01ad3a7b','2254c835-d0a2-4f22-be06-87bfdcc696ec'),
(35,'Edsger Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449514','edsger.hamilton','EDSGER.HAMILTON','edsger.hamilton@example.com',NULL,'dd5262f908a149acbd798d8173c6dff1','0b656996-925d-497a-a31d-5bbe95eed8b1'),
(36,'Frances Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449517','frances.hamilton','FRANCES.HAMILTON','frances.hamilton@example.com',NULL,'712c026b595e4f83b82dcd3f7bdd6fc8','c2eeca86-4a9f-43b8-ad73-6e88a1cb24d2'),
(37,'Grace Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449519','grace.hamilton','GRACE.HAMILTON','grace.hamilton@example.com',NULL,'898c7088de574db794aa338b0199894c','52ce50c4-d033-4572-9b48-c1b1d430d026'),
(38,'John Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449521','john.hamilton','JOHN.HAMILTON','john.hamilton@example.com',NULL,'4b3d35d93448421d9b6b73098919cf94','82803442-284d-4d6d-96d4-997a8957fb3e'),
(39,'Katherine Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449524','katherine.hamilton','KATHERINE.HAMILTON','katherine.hamilton@example.com',NULL,'2b10be5fa35141c499c64d6968abf28d','2861d980-588f-40ac-b7a0-fe2e276dee64'),
(40,'Tim Hamilton',0,0,1,NULL,'2026-12-25 03:00:57.449526','tim.hamilton','TIM.HAMILTON','tim.hamilton@example.com',NULL,'cbf0814311e540aaa9f21656760bc5b6','ed3887ed-948f-415f-ba72-e76ad9023239'),
(41,'Ada Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449529','ada.hopper','ADA.HOPPER','ada.hopper@example.com',NULL,'1529267e01384bd092aaed6940ad0d94','680b9928-44c7-412c-948b-d0a564117f2a'),
(42,'Alan Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449531','alan.hopper','ALAN.HOPPER','alan.hopper@example.com',NULL,'80c86359a1eb4ae7a91d71276e73858e','ce3c22a2-6165-4c30-9163-a040ba020515'),
(43,'Barbara Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449547','barbara.hopper','BARBARA.HOPPER','barbara.hopper@example.com',NULL,'99a742aff81e405baf18e4de1dcd09e5','aa3f1d6c-0787-41ee-8832-0f05f51700f2'),
(44,'Donald Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449549','donald.hopper','DONALD.HOPPER','donald.hopper@example.com',NULL,'814141e0d6ac4d859e02ba3c0b4c98eb','426318e4-7df1-475d-b36e-cc36fdad2909'),
(45,'Edsger Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449552','edsger.hopper','EDSGER.HOPPER','edsger.hopper@example.com',NULL,'38ed0e9d7c2e4b28a5511a93fa5cc0b1','4f9f721b-dfde-46fa-b42d-d559b2a33746'),
(46,'Frances Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449554','frances.hopper','FRANCES.HOPPER','frances.hopper@example.com',NULL,'d2a599506b57415bb66512f2c16b320e','5efa8350-0ab5-46f8-9fd0-5a8be8699b4d'),
(47,'Grace Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449557','grace.hopper','GRACE.HOPPER','grace.hopper@example.com',NULL,'e1c7a8fc45ed4289ab2ebe97748aab96','22a763ac-518b-4fc8-a6e5-de1f0337bef7'),
(48,'John Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449559','john.hopper','JOHN.HOPPER','john.hopper@example.com',NULL,'a298b3a57cd64a59855d3b0c7fbefc62','67dee43f-af75-4c5d-aa9b-e00ba9ed60a5'),
(49,'Katherine Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449562','katherine.hopper','KATHERINE.HOPPER','katherine.hopper@example.com',NULL,'aafdc63c75584c2ea064cb5f3f7e834b','69b36386-8082-4539-b276-0a60468f2f8f'),
(50,'Tim Hopper',0,0,1,NULL,'2026-12-25 03:00:57.449564','tim.hopper','TIM.HOPPER','tim.hopper@example.com',NULL,'8e558e50bfaf4309ac6f4dcd99ce2d46','0536f551-7f2f-488f-b2b7-f1870885b5f3'),
(51,'Ada Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449566','ada.johnson','ADA.JOHNSON','ada.johnson@example.com',NULL,'9e5c53f59a984d09880d8a373123b49c','84ea40ea-33bd-43d9-bd37-92a6a5c6ec4e'),
(52,'Alan Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449569','alan.johnson','ALAN.JOHNSON','alan.johnson@example.com',NULL,'f668da235cdc4bb08a8fb74ad34d0731','56f63ba7-704b-4cd7-b621-99f70ecd8bc3'),
(53,'Barbara Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449571','barbara.johnson','BARBARA.JOHNSON','barbara.johnson@example.com',NULL,'1b4ae094ddd045cf970afb0acb454bd0','754f5ddf-5296-4ea6-a23a-b7adaab1bed1'),
(54,'Donald Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449579','donald.johnson','DONALD.JOHNSON','donald.johnson@example.com',NULL,'ac366f4c4427477db79afe68dda1afe6','5dd91dbb-ee57-4fc5-b77d-f8a92bc37f8b'),
(55,'Edsger Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449582','edsger.johnson','EDSGER.JOHNSON','edsger.johnson@example.com',NULL,'00404c185fcc4b4088b3cf799305d998','09b5c746-bacf-4c76-b16f-e8020b007650'),
(56,'Frances Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449584','frances.johnson','FRANCES.JOHNSON','frances.johnson@example.com',NULL,'48fcf9913ff34f88a2471e9d5b3e4368','44cf3feb-42b5-4c8f-91be-f162cb5d228f'),
(57,'Grace Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449587','grace.johnson','GRACE.JOHNSON','grace.johnson@example.com',NULL,'df1f5d8f924c4b9981f95ba1cd7f18dc','657390b1-ecb8-4c28-8648-7535540fb7be'),
(58,'John Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449589','john.johnson','JOHN.JOHNSON','john.johnson@example.com',NULL,'45b0d6f297934ef68ef8b1f41fa009ea','7b7fe4b5-7b82-4bcf-8e0c-7d91369f6975'),
(59,'Katherine Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449592','katherine.johnson','KATHERINE.JOHNSON','katherine.johnson@example.com',NULL,'5f1d5b5a34b54ae0b5af970fb5b020ba','7d69a05f-be25-4bea-b86e-d4e4ee5df017'),
(60,'Tim Johnson',0,0,1,NULL,'2026-12-25 03:00:57.449594','tim.johnson','TIM.JOHNSON','tim.johnson@example.com',NULL,'6f77ee156b994bcd93dd77433b514227','4d7f3c51-a562-46aa-bd20-21e991e1a075'),
(61,'Ada Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449597','ada.knuth','ADA.KNUTH','ada.knuth@example.com',NULL,'b5fe77342d564de594b7548b60688aa9','95e0353c-4305-4fbb-907a-d985c07388f0'),
(62,'Alan Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449599','alan.knuth','ALAN.KNUTH','alan.knuth@example.com',NULL,'afb68b4fcffe494d86fe140267afb236','5f421b3b-a785-46bb-9f5e-fedaa4c12751'),
(63,'Barbara Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449602','barbara.knuth','BARBARA.KNUTH','barbara.knuth@example.com',NULL,'13ea7d96c4954df6b86ee3bd743864a0','1ae3a79c-c620-4350-abf4-5da07f420a4a'),
(64,'Donald Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449610','donald.knuth','DONALD.KNUTH','donald.knuth@example.com',NULL,'a247a9a4e9884b138fe41b507134dcd7','160015dc-7a91-4a84-9c4e-aae667b1b0ed'),
(65,'Edsger Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449612','edsger.knuth','EDSGER.KNUTH','edsger.knuth@example.com',NULL,'b6906a8bb32c4f6a884de2baf2aa1a31','0ceb2572-d74a-4e22-a17f-6a8eec84755f'),
(66,'Frances Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449615','frances.knuth','FRANCES.KNUTH','frances.knuth@example.com',NULL,'82978121cb2b41b0b584c8f35202925b','47c28878-94c4-43b7-a2ac-213fef87038b'),
(67,'Grace Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449617','grace.knuth','GRACE.KNUTH','grace.knuth@example.com',NULL,'d7b1214e811c4d6096f73c34eedb3100','a7a5aa4f-5dfc-49cc-b8d2-57c16c153c1b'),
(68,'John Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449619','john.knuth','JOHN.KNUTH','john.knuth@example.com',NULL,'7476297b2e804dd091e26d8e6807c70c','03df3d70-a603-4652-ad3a-cc70c99d788c'),
(69,'Katherine Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449622','katherine.knuth','KATHERINE.KNUTH','katherine.knuth@example.com',NULL,'2acd0c4756ba48b9a449e15d2e84c8c8','0a20beb0-4577-40d1-aeb7-f96257d6369c'),
(70,'Tim Knuth',0,0,1,NULL,'2026-12-25 03:00:57.449624','tim.knuth','TIM.KNUTH','tim.knuth@example.com',NULL,'4c8a6ef2cf7d4243b56ef51eed0a4b35','bfa8049d-2a30-4552-bd7b-9e3238cefa26'),
(71,'Ada Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449627','ada.liskov','ADA.LISKOV','ada.liskov@example.com',NULL,'22d89d6016ee49099a7a01b246d569cd','b2c2fbcf-7c7a-409c-b9c6-a160c3332377'),
(72,'Alan Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449629','alan.liskov','ALAN.LISKOV','alan.liskov@example.com',NULL,'6cc6f78ee87d4ba29deaa813b00809dc','1f4a9e36-c135-4ed5-b1da-96050accf458'),
(73,'Barbara Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449631','barbara.liskov','BARBARA.LISKOV','barbara.liskov@example.com',NULL,'e53410564c98476cac8c1f3893503d30','d8f0f904-1b4f-4480-9d8d-6ba04cce8680'),
(74,'Donald Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449634','donald.liskov','DONALD.LISKOV','donald.liskov@example.com',NULL,'357ff928c39c4b7b9201dfd3e020762e','ff9d67e0-3c5f-45f0-add9-268a77efd20e'),
(75,'Edsger Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449642','edsger.liskov','EDSGER.LISKOV','edsger.liskov@example.com',NULL,'382226e74f464372ba1d1e6e4485f9e6','8245c3f0-6407-4770-ba66-00d78331b5d2'),
(76,'Frances Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449644','frances.liskov','FRANCES.LISKOV','frances.liskov@example.com',NULL,'7156b444d4fa42af86b201f69460b5d7','f13df820-288b-485a-8ed6-cdb2f917d18a'),
(77,'Grace Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449647','grace.liskov','GRACE.LISKOV','grace.liskov@example.com',NULL,'7577bf9c208e4abaa9bde632869c1c7a','b940b2ff-d4c8-4fc5-8038-84dc8079821f'),
(78,'John Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449649','john.liskov','JOHN.LISKOV','john.liskov@example.com',NULL,'cb4e5558cd6a4f149dd1d0eb619658bb','36c6c444-a8f4-4b3f-93d6-cdcf31070b67'),
(79,'Katherine Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449652','katherine.liskov','KATHERINE.LISKOV','katherine.liskov@example.com',NULL,'6d7de93e3dde4fd5beb9277c46fd5276','0f3b9001-6989-4eda-8769-b8305f488c60'),
(80,'Tim Liskov',0,0,1,NULL,'2026-12-25 03:00:57.449654','tim.liskov','TIM.LISKOV','tim.liskov@example.com',NULL,'0476d24644a84750bab7b81198aad829','ef13fa2a-509b-4ffb-9137-38efc8a107cb'),
(81,'Ada Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449657','ada.lovelace','ADA.LOVELACE','ada.lovelace@example.com',NULL,'5d311edcd2374100a2c992223e6ddcd7','a21d54c0-0fb2-45e2-8afe-3409ab341b45'),
(82,'Alan Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449659','alan.lovelace','ALAN.LOVELACE','alan.lovelace@example.com',NULL,'2616b97d5cac4da69b0365525f6155f4','26003a8e-29a6-489f-96d0-bd88934c6599'),
(83,'Barbara Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449661','barbara.lovelace','BARBARA.LOVELACE','barbara.lovelace@example.com',NULL,'a2d14ad13b224b26be787b30741f6cb7','3aae97b8-c7ac-455a-bd47-073bd11db9e2'),
(84,'Donald Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449664','donald.lovelace','DONALD.LOVELACE','donald.lovelace@example.com',NULL,'55840c4f0d7a49eebe349046a51198e6','e7fed8d7-995e-4a05-bdde-4ab25f67b026'),
(85,'Edsger Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449666','edsger.lovelace','EDSGER.LOVELACE','edsger.lovelace@example.com',NULL,'81e3e96b4c09415a8b84948d13ff5edf','c3264feb-172b-4d94-843e-ab48cc4c52fa'),
(86,'Frances Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449672','frances.lovelace','FRANCES.LOVELACE','frances.lovelace@example.com',NULL,'80b6dedcbf3648558c931496a807ccd8','837daf9c-2702-4511-847c-d5f7b8a51089'),
(87,'Grace Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449675','grace.lovelace','GRACE.LOVELACE','grace.lovelace@example.com',NULL,'e971509df0064a2e800b8d152100e145','97b5eaf9-43ac-4b78-8b7e-583d396d66c7'),
(88,'John Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449677','john.lovelace','JOHN.LOVELACE','john.lovelace@example.com',NULL,'31fc6205f31946f695e0096ec2bbcd45','50993fb8-ed69-4fdc-a501-2675a33fabca'),
(89,'Katherine Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449679','katherine.lovelace','KATHERINE.LOVELACE','katherine.lovelace@example.com',NULL,'43df8114e4bb41aaa619ea5076742d9d','43fa0ff2-9152-4750-8922-3e90be3bd126'),
(90,'Tim Lovelace',0,0,1,NULL,'2026-12-25 03:00:57.449682','tim.lovelace','TIM.LOVELACE','tim.lovelace@example.com',NULL,'b8a9332f9ca64df59b9196eeeeae1b1c','7bd410eb-0126-4bf4-9e5e-f3ff4c1fd8ae'),
(91,'Ada Turing',0,0,1,NULL,'2026-12-25 03:00:57.449684','ada.turing','ADA.TURING','ada.turing@example.com',NULL,'082aa76f981e4b35b6eeb91f54ddd20e','88f6b4c5-0eb0-48bb-8995-aff4f83875f4'),
(92,'Alan Turing',0,0,1,NULL,'2026-12-25 03:00:57.449687','alan.turing','ALAN.TURING','alan.turing@example.com',NULL,'d0813f62597941a5a1b7753c721e79bb','723141bf-d3ee-44b5-9201-bc4d32be122e'),
(93,'Barbara Turing',0,0,1,NULL,'2026-12-25 03:00:57.449689','barbara.turing','BARBARA.TURING','barbara.turing@example.com',NULL,'48cf8c9eece340bda7e812f2ced74485','eb4e21ea-346b-4173-a6c7-80748d222a7b'),
(94,'Donald Turing',0,0,1,NULL,'2026-12-25 03:00:57.449692','donald.turing','DONALD.TURING','donald.turing@example.com',NULL,'a54d1b5d503e491ebae51caa1fcea5ba','91184efb-67c2-4bc0-bc2c-5a93ce157e2f'),
(95,'Edsger Turing',0,0,1,NULL,'2026-12-25 03:00:57.449694','edsger.turing','EDSGER.TURING','edsger.turing@example.com',NULL,'6b6868de500342a9b951774287fb6dd2','040ff073-1e36-4a9b-81ef-aa0855597e43'),
(96,'Frances Turing',0,0,1,NULL,'2026-12-25 03:00:57.449709','frances.turing','FRANCES.TURING','frances.turing@example.com',NULL,'a4f72ab25c6c48109771df213b0941ef','670a7cf3-fff6-4301-bbba-f4630495c12f'),
(97,'Grace Turing',0,0,1,NULL,'2026-12-25 03:00:57.449712','grace.turing','GRACE.TURING','grace.turing@example.com',NULL,'d84cc5ba5fc2434b9a5894a04f887cee','88130a5c-a879-4fd0-9cfa-d02628229f84'),
(98,'John Turing',0,0,1,NULL,'2026-12-25 03:00:57.449714','john.turing','JOHN.TURING','john.turing@example.com',NULL,'5fda009d336c4207b2b18f92efe8c142','b35b3bcd-d2ef-4e6e-b6bc-518db1c68f8b'),
(99,'Katherine Turing',0,0,1,NULL,'2026-12-25 03:00:57.449716','katherine.turing','KATHERINE.TURING','katherine.turing@example.com',NULL,'8da52478e3274e3a9b2d39a2b9226385','c7189166-2acc-401e-85b4-fca4af48216c'),
(100,'Tim Turing',0,0,1,NULL,'2026-12-25 03:00:57.449719','tim.turing','TIM.TURING','tim.turing@example.com',NULL,'5abbab1eeed142258c479bb3ad9e077f','e29e5d66-ce0e-468d-9f5c-6d1bcb1e4065'),
(101,'admin',1,1,1,'2026-12-25 03:01:14.768625','2026-12-25 03:00:58.744842','admin','ADMIN','admin@localhost','AQAAAAIAAzRQAAAAEN1aE2bD3uzR+Ae0hvp+wgS3YLW81jMSJi7q7/7u/F/OOwTKSBIAJuPphHgS4K3R5w==','FAF3NSVICZPZCU6MZP76QGDJHOHYAYPK','f80d939e-09c0-4173-a0f2-29b08c47fceb'),
(102,'Editor 1',1,0,1,NULL,'2026-12-25 03:01:23.932822','editor1','EDITOR1','editor1@example.com','AQAAAAIAAzRQAAAAEL2NjyBdMcJoElYM57rgXvrkfaKVqlsZw/C3Jag13EW6RZWYLT2sEL3HixLSGp2GXg==','WK6Y35AM2PABABNY5L2AMSVIHOYWUBCK','69caf71f-5bfd-4d29-b79b-8620a26a290a'),
(103,'Invited 1',1,0,1,NULL,'2026-12-25 03:01:24.283677','invited1','INVITED1','invited1@example.com',NULL,'4K72W36RMJIUE6WS23HKFW6B6FD4QNAN','10b52497-2f7a-491b-ba26-c9ec41d79423');
SET FOREIGN_KEY_CHECKS = 1;
