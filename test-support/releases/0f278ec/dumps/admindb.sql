-- admindb as written by commit 0f278ec2 on MariaDB 10.11, without the rows of data-protection keys.
-- The password of admin is Fixture-kettle-2026x. The column updated_at of two products was set to 2025 with SQL.
SET FOREIGN_KEY_CHECKS = 0;
CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `ProductVersion` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261127172930_Initial','9.0.23'),
('20261127225500_ProductChanges','9.0.23'),
('20261128062640_SavedFilters','9.0.23');
CREATE TABLE `api_tokens` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `prefix` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `hash` binary(32) NOT NULL,
  `scopes` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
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
(1,'Till','ppt_ufuGxj',0x848501320EB43F6D9E6F84A8A3D76ECEAA022F346A89DE2F15894E52CB0934AC,'products:read',101,'2026-12-25 08:41:26.871546',NULL,NULL,NULL);
CREATE TABLE `audit_log` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `at` datetime(6) NOT NULL,
  `kind` varchar(30) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `subject` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `details` varchar(2000) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_audit_log_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=5 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `audit_log` VALUES
(1,'2026-12-25 08:41:07.331562','UserAdded','command line: root','','user admin','superuser'),
(2,'2026-12-25 08:41:25.398983','SignedIn','admin','127.0.0.1','user admin',''),
(3,'2026-12-25 08:41:26.886893','TokenAdded','admin','127.0.0.1','token Till','products:read'),
(4,'2026-12-25 08:41:26.968604','GroupAdded','admin','127.0.0.1','group Einkäufer','products.view');
CREATE TABLE `dead_letter_replay` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  `report` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `group_permissions` (
  `group_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`group_id`,`permission`),
  CONSTRAINT `fk_group_permissions_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `group_permissions` VALUES
(1,'products.view');
CREATE TABLE `groups` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_groups_name` (`name`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `groups` VALUES
(1,'Einkäufer');
CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a2ac5c-a93b-7d11-bf4f-7d6234b0405b','2026-12-25 08:41:23.977198'),
('01a2ac5c-aa34-7b9f-a2d0-09b584987f56','2026-12-25 08:41:24.448301'),
('01a2ac5c-aa72-7719-8a9f-827f5852f2b7','2026-12-25 08:41:24.448301'),
('01a2ac5c-aa95-73d8-bfae-f4bd0bfa1675','2026-12-25 08:41:24.448301'),
('01a2ac5c-aa9f-7f74-bc6e-5e745a4fa26a','2026-12-25 08:41:24.448301');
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
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `columns` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`list`),
  CONSTRAINT `fk_list_columns_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `list_columns` VALUES
(101,'products','likes version created');
CREATE TABLE `outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `exchange` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `type` varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `body` mediumblob NOT NULL,
  `version` bigint(20) DEFAULT NULL,
  `user_id` int(11) DEFAULT NULL,
  `trace_parent` varchar(55) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `trace_state` varchar(512) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `attempts` int(11) NOT NULL,
  `next_attempt_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_outbox_message_id` (`message_id`)
) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `outbox` VALUES
(18,'01a2ac5c-bed1-77ec-8024-649b2902afda','product_created','product_created',0x7B226964223A31362C227469746C65223A224E6F7420796574207075626C6973686564222C22696D616765223A222F70696374757265732F6D75672E737667222C226C696B6573223A307D,1,NULL,'00-1b6d25e041f1cff2d6fd24ed66a9d2b8-d64a27e5a76b3305-00',NULL,'2026-12-25 08:41:29.039450',0,NULL,NULL);
CREATE TABLE `product` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  `initial_likes` bigint(20) unsigned NOT NULL,
  `version` bigint(20) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `updated_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=17 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1,'Stoneware mug','/pictures/mug.svg',2,0,1,'2026-12-25 08:41:06.644531','2026-12-25 08:41:06.644531'),
(2,'Desk lamp','/pictures/lamp.svg',1,0,1,'2026-12-25 08:41:06.863547','2026-12-25 08:41:06.863547'),
(3,'Oak chair','/pictures/chair.svg',0,0,1,'2026-12-25 08:41:06.872213','2026-12-25 08:41:06.872213'),
(4,'Dotted notebook','/pictures/notebook.svg',0,0,1,'2026-12-25 08:41:06.883266','2026-12-25 08:41:06.883266'),
(5,'Studio headphones','/pictures/headphones.svg',0,0,1,'2026-12-25 08:41:06.888312','2026-12-25 08:41:06.888312'),
(6,'City bicycle','/pictures/bicycle.svg',0,0,1,'2026-12-25 08:41:06.898041','2026-12-25 08:41:06.898041'),
(7,'Rubber plant','/pictures/plant.svg',0,0,1,'2026-12-25 08:41:06.903748','2026-12-25 08:41:06.903748'),
(8,'Film camera','/pictures/camera.svg',0,0,1,'2026-12-25 08:41:06.908460','2026-12-25 08:41:06.908460'),
(9,'Wall clock','/pictures/clock.svg',0,0,1,'2026-12-25 08:41:06.913981','2026-12-25 08:41:06.913981'),
(10,'Canvas backpack','/pictures/backpack.svg',0,0,1,'2026-12-25 08:41:06.920304','2026-12-25 08:41:06.920304'),
(11,'Cast-iron teapot','/pictures/teapot.svg',0,0,1,'2026-12-25 08:41:06.931147','2026-12-25 08:41:06.931147'),
(12,'Travel guitar','/pictures/guitar.svg',0,0,1,'2026-12-25 08:41:06.937511','2026-12-25 08:41:06.937511'),
(13,'Große Tasse','/pictures/mug.svg',1,0,1,'2026-12-25 08:41:20.250395','2025-06-01 00:00:00.000000'),
(14,'Teapot 🫖','/pictures/teapot.svg',1,0,2,'2026-12-25 08:41:21.236259','2025-06-01 00:00:00.000000'),
(16,'Not yet published','/pictures/mug.svg',0,0,1,'2026-12-25 08:41:29.039450','2026-12-25 08:41:29.039450');
CREATE TABLE `product_changes` (
  `slot` int(11) NOT NULL,
  `changes` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_changes` VALUES
(0,273132389363),
(6,12),
(21,6),
(22,2);
CREATE TABLE `product_history` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `product_id` int(11) NOT NULL,
  `version` bigint(20) NOT NULL,
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `likes` bigint(20) unsigned NOT NULL DEFAULT 0,
  `initial_likes` bigint(20) unsigned NOT NULL DEFAULT 0,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `changed_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_history_product_version` (`product_id`,`version`),
  KEY `ix_product_history_changed_at` (`changed_at`)
) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_history` VALUES
(1,1,1,'Created','Stoneware mug','/pictures/mug.svg',0,0,'seed','2026-12-25 08:41:06.644531'),
(2,2,1,'Created','Desk lamp','/pictures/lamp.svg',0,0,'seed','2026-12-25 08:41:06.863547'),
(3,3,1,'Created','Oak chair','/pictures/chair.svg',0,0,'seed','2026-12-25 08:41:06.872213'),
(4,4,1,'Created','Dotted notebook','/pictures/notebook.svg',0,0,'seed','2026-12-25 08:41:06.883266'),
(5,5,1,'Created','Studio headphones','/pictures/headphones.svg',0,0,'seed','2026-12-25 08:41:06.888312'),
(6,6,1,'Created','City bicycle','/pictures/bicycle.svg',0,0,'seed','2026-12-25 08:41:06.898041'),
(7,7,1,'Created','Rubber plant','/pictures/plant.svg',0,0,'seed','2026-12-25 08:41:06.903748'),
(8,8,1,'Created','Film camera','/pictures/camera.svg',0,0,'seed','2026-12-25 08:41:06.908460'),
(9,9,1,'Created','Wall clock','/pictures/clock.svg',0,0,'seed','2026-12-25 08:41:06.913981'),
(10,10,1,'Created','Canvas backpack','/pictures/backpack.svg',0,0,'seed','2026-12-25 08:41:06.920304'),
(11,11,1,'Created','Cast-iron teapot','/pictures/teapot.svg',0,0,'seed','2026-12-25 08:41:06.931147'),
(12,12,1,'Created','Travel guitar','/pictures/guitar.svg',0,0,'seed','2026-12-25 08:41:06.937511'),
(13,13,1,'Created','Große Tasse','/pictures/mug.svg',0,0,'api','2026-12-25 08:41:20.250395'),
(14,14,1,'Created','Teapot','/pictures/mug.svg',0,0,'api','2026-12-25 08:41:21.236259'),
(15,15,1,'Created','Łódź \"poster\"','/pictures/mug.svg',0,0,'api','2026-12-25 08:41:21.298803'),
(16,14,2,'Updated','Teapot 🫖','/pictures/teapot.svg',0,0,'api','2026-12-25 08:41:21.479888'),
(17,15,2,'Deleted','Łódź \"poster\"','/pictures/mug.svg',0,0,'api','2026-12-25 08:41:21.582923'),
(18,16,1,'Created','Not yet published','/pictures/mug.svg',0,0,'api','2026-12-25 08:41:29.039450');
CREATE TABLE `product_likes_hourly` (
  `product_id` int(11) NOT NULL,
  `hour` datetime NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  PRIMARY KEY (`product_id`,`hour`),
  KEY `ix_product_likes_hourly_hour` (`hour`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_likes_hourly` VALUES
(1,'2026-12-25 08:00:00',2),
(2,'2026-12-25 08:00:00',1),
(13,'2026-12-25 08:00:00',1),
(14,'2026-12-25 08:00:00',1);
CREATE TABLE `protection_keys` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `xml` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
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
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `name` varchar(80) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `query` varchar(1500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_saved_filters_user_list_name` (`user_id`,`list`,`name`),
  CONSTRAINT `fk_saved_filters_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `saved_filters` VALUES
(1,101,'products','Of 2025','?on=2025&sort=likes,-title'),
(2,101,'users','New users','?on=2026-12&sort=-joined');
CREATE TABLE `sessions` (
  `id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int(11) NOT NULL,
  `stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_seen_at` datetime(6) NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `browser` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  KEY `IX_sessions_user_id` (`user_id`),
  KEY `ix_sessions_started_at` (`started_at`),
  CONSTRAINT `fk_sessions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `sessions` VALUES
('huQv3GUAMoLlLn5Fy6rCkPhUjlGpoQY_9QyKWOEoIUE',101,'6BNXYEPPC3EPGVMA3WSHQ3SNTZCDFGY3','2026-12-25 08:41:25.424931','2026-12-25 08:41:25.424931','127.0.0.1','Python-urllib/3.11');
CREATE TABLE `sign_in_failures` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `account` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_sign_in_failures_account` (`account`,`at`),
  KEY `ix_sign_in_failures_address` (`address`,`at`),
  KEY `ix_sign_in_failures_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `user_groups` (
  `user_id` int(11) NOT NULL,
  `group_id` int(11) NOT NULL,
  PRIMARY KEY (`user_id`,`group_id`),
  KEY `IX_user_groups_group_id` (`group_id`),
  CONSTRAINT `fk_user_groups_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE,
  CONSTRAINT `fk_user_groups_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `user_permissions` (
  `user_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`permission`),
  CONSTRAINT `fk_user_permissions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `users` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `is_staff` tinyint(1) NOT NULL DEFAULT 0,
  `is_superuser` tinyint(1) NOT NULL DEFAULT 0,
  `is_active` tinyint(1) NOT NULL DEFAULT 1,
  `last_login` datetime(6) DEFAULT NULL,
  `date_joined` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  `username` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `normalized_username` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `email` varchar(254) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `password_hash` varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `security_stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  `concurrency_stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_users_email` (`email`),
  UNIQUE KEY `ux_users_username` (`normalized_username`)
) ENGINE=InnoDB AUTO_INCREMENT=102 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `users` VALUES
(1,'Ada Allen',0,0,1,NULL,'2026-12-25 08:41:06.327974','ada.allen','ADA.ALLEN','ada.allen@example.com',NULL,'1ec191ec3e32440a838c8e4d0aa05cbc','b516aa07-945d-4084-98cf-3c0d65bf3699'),
(2,'Alan Allen',0,0,1,NULL,'2026-12-25 08:41:06.328073','alan.allen','ALAN.ALLEN','alan.allen@example.com',NULL,'73dc89cb67c64b88a481b0807a862c9d','dacf5391-b800-482d-b8d0-1394bbe5f74c'),
(3,'Barbara Allen',0,0,1,NULL,'2026-12-25 08:41:06.328075','barbara.allen','BARBARA.ALLEN','barbara.allen@example.com',NULL,'66d3aa4f7c364a0da6e537339cbd6a4d','bade2a5a-ebeb-453f-bffc-36bd905737a6'),
(4,'Donald Allen',0,0,1,NULL,'2026-12-25 08:41:06.328076','donald.allen','DONALD.ALLEN','donald.allen@example.com',NULL,'b715feb59bf24a35850c07444b9cd1ef','0652158a-032b-412a-b348-16f1101afa21'),
(5,'Edsger Allen',0,0,1,NULL,'2026-12-25 08:41:06.328078','edsger.allen','EDSGER.ALLEN','edsger.allen@example.com',NULL,'935dd4a025e44b429b6874d62c42b011','a2bf23ae-f259-4786-9c3f-f77645021df9'),
(6,'Frances Allen',0,0,1,NULL,'2026-12-25 08:41:06.328141','frances.allen','FRANCES.ALLEN','frances.allen@example.com',NULL,'c01ed8a707c840e79099610c0b149b09','a973443d-4a2e-4206-93bf-722474b88386'),
(7,'Grace Allen',0,0,1,NULL,'2026-12-25 08:41:06.328143','grace.allen','GRACE.ALLEN','grace.allen@example.com',NULL,'fb6756f02956400b9e831fb4dff215cd','926f573f-ac21-4f8e-9669-e81462ca8db0'),
(8,'John Allen',0,0,1,NULL,'2026-12-25 08:41:06.328144','john.allen','JOHN.ALLEN','john.allen@example.com',NULL,'8169cb25e937422e8d9b5e5e754dac0c','aca7ef8f-d7fb-4ce1-b511-babbb69e0b3d'),
(9,'Katherine Allen',0,0,1,NULL,'2026-12-25 08:41:06.328146','katherine.allen','KATHERINE.ALLEN','katherine.allen@example.com',NULL,'6ca0797ec823429f8cbeff524a87a59b','ccb9d285-429f-49a6-8a38-06eedbd67896'),
(10,'Tim Allen',0,0,1,NULL,'2026-12-25 08:41:06.328237','tim.allen','TIM.ALLEN','tim.allen@example.com',NULL,'eca856a76832488bb941a6465a1ebca4','952f91a7-c9bb-4a52-8e36-2520a1bb395c'),
(11,'Ada Backus',0,0,1,NULL,'2026-12-25 08:41:06.328241','ada.backus','ADA.BACKUS','ada.backus@example.com',NULL,'a21a3cc4a4414733ae6b838302424d37','c7698c90-aab0-4cce-8285-33d1b1f2fb53'),
(12,'Alan Backus',0,0,1,NULL,'2026-12-25 08:41:06.328242','alan.backus','ALAN.BACKUS','alan.backus@example.com',NULL,'24ff6f5b56184c9d8a8a96d127c4b9db','2418583f-ccd2-487a-a478-779255678b68'),
(13,'Barbara Backus',0,0,1,NULL,'2026-12-25 08:41:06.328243','barbara.backus','BARBARA.BACKUS','barbara.backus@example.com',NULL,'99ccc6d8e4eb41b9b28e2e8360301291','b72074ba-4169-43a7-9b13-6dfc0da3a91d'),
(14,'Donald Backus',0,0,1,NULL,'2026-12-25 08:41:06.328245','donald.backus','DONALD.BACKUS','donald.backus@example.com',NULL,'63ae71b0ecb4414a942a353e163e35c1','95df0ccb-629e-4b40-aba4-215b24f04659'),
(15,'Edsger Backus',0,0,1,NULL,'2026-12-25 08:41:06.328246','edsger.backus','EDSGER.BACKUS','edsger.backus@example.com',NULL,'b6a02a9d30cc4678a8b29ea1868c769e','78adf213-ae25-4303-b672-f8b7d97dd3c7'),
(16,'Frances Backus',0,0,1,NULL,'2026-12-25 08:41:06.328261','frances.backus','FRANCES.BACKUS','frances.backus@example.com',NULL,'e818a61d648f4b35a4fdf32e86462432','604a99ba-8d9f-4b5c-a74a-4154bea06055'),
(17,'Grace Backus',0,0,1,NULL,'2026-12-25 08:41:06.328263','grace.backus','GRACE.BACKUS','grace.backus@example.com',NULL,'fcd97514983346b985c8694785cadfd3','c7004e01-e3fb-49a8-973c-8f74923a05b0'),
(18,'John Backus',0,0,1,NULL,'2026-12-25 08:41:06.328264','john.backus','JOHN.BACKUS','john.backus@example.com',NULL,'43e286a04e9344a0938bf5576ae971d1','951c3683-ad3c-486e-a792-8cd99cf0a75b'),
(19,'Katherine Backus',0,0,1,NULL,'2026-12-25 08:41:06.328265','katherine.backus','KATHERINE.BACKUS','katherine.backus@example.com',NULL,'23c49040687e4662961669238b3b89e8','fe70250e-7f0c-4474-aa4f-e4a63d041f8d'),
(20,'Tim Backus',0,0,1,NULL,'2026-12-25 08:41:06.328267','tim.backus','TIM.BACKUS','tim.backus@example.com',NULL,'191215f7f5bf4f21b181884b8a20e0ce','3bc3b0f5-4647-4b29-ad43-4c7825e32818'),
(21,'Ada Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328268','ada.dijkstra','ADA.DIJKSTRA','ada.dijkstra@example.com',NULL,'f93c70ca6af646ee945a9a24b01f2c04','9ca69782-1339-4e10-98c9-15403ddf6ee6'),
(22,'Alan Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328269','alan.dijkstra','ALAN.DIJKSTRA','alan.dijkstra@example.com',NULL,'220f9197fb0b4a0a884b700a8699af65','4e456f31-2c56-4195-9555-373446087dc5'),
(23,'Barbara Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328271','barbara.dijkstra','BARBARA.DIJKSTRA','barbara.dijkstra@example.com',NULL,'0fcb078d1eda4174895c7c86c2d1431e','115c893c-7b55-4adb-a6f3-104c53c897de'),
(24,'Donald Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328272','donald.dijkstra','DONALD.DIJKSTRA','donald.dijkstra@example.com',NULL,'ef0f7d306ba9492bbb6c02d3f9063e4e','6648dd75-241e-4b70-a76d-91413fe89199'),
(25,'Edsger Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328273','edsger.dijkstra','EDSGER.DIJKSTRA','edsger.dijkstra@example.com',NULL,'a86397db232e4b888f29306c1a159b9c','b12e4f7d-f51e-423b-a42e-5ad4fd866366'),
(26,'Frances Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328293','frances.dijkstra','FRANCES.DIJKSTRA','frances.dijkstra@example.com',NULL,'a65fc6d88a734622b12ef47f3bb3dd4c','05fd4d87-6135-4b6d-8184-04a77621ed60'),
(27,'Grace Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328294','grace.dijkstra','GRACE.DIJKSTRA','grace.dijkstra@example.com',NULL,'5cf25c4f0fd14711977ca0d3f6f7cb51','9236c913-7bab-434e-914e-395dd645bf58'),
(28,'John Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328296','john.dijkstra','JOHN.DIJKSTRA','john.dijkstra@example.com',NULL,'6321e60866fd405e9ccf29a47c00213a','5161f62d-cad3-4d33-97a2-30355eb184a3'),
(29,'Katherine Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328297','katherine.dijkstra','KATHERINE.DIJKSTRA','katherine.dijkstra@example.com',NULL,'21a3df023214434886750d94d415a10e','5e05c913-ed16-473b-932b-97d0f22b2e72'),
(30,'Tim Dijkstra',0,0,1,NULL,'2026-12-25 08:41:06.328299','tim.dijkstra','TIM.DIJKSTRA','tim.dijkstra@example.com',NULL,'b53e7835f3744a43bac499653eb00d3f','39f5e2ff-b190-4384-8002-ab66e54efae9'),
(31,'Ada Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328301','ada.hamilton','ADA.HAMILTON','ada.hamilton@example.com',NULL,'f113398a477e41c7a3c7c520fc702f36','1db6f9db-639c-4f40-9762-c1e92d59f49e'),
(32,'Alan Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328302','alan.hamilton','ALAN.HAMILTON','alan.hamilton@example.com',NULL,'2e39c111f29048f284df02dab5b3b848','c183221a-7ac8-4fde-8a10-0c7c3e69b62e'),
(33,'Barbara Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328303','barbara.hamilton','BARBARA.HAMILTON','barbara.hamilton@example.com',NULL,'c0dfa58da68a442a979f407a1fccbed1','c362f14a-c469-408a-8de2-54b9c54a9724'),
(34,'Donald Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328305','donald.hamilton','DONALD.HAMILTON','donald.hamilton@example.com',NULL,'89b95c66488b46d7832d34cba469180e','d6aa7119-6bd4-41f0-91aa-0f7da928de64'),
(35,'Edsger Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328306','edsger.hamilton','EDSGER.HAMILTON','edsger.hamilton@example.com',NULL,'5ce95cea29b54701a06c61f2306d5290','9b00d82c-288f-4476-905b-aa14462dbba2'),
(36,'Frances Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328307','frances.hamilton','FRANCES.HAMILTON','frances.hamilton@example.com',NULL,'17521380eb4a4489b6faa0e2e8ded9dd','af0a8f90-6288-4cb0-a82a-a0ce9450e0b9'),
(37,'Grace Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328319','grace.hamilton','GRACE.HAMILTON','grace.hamilton@example.com',NULL,'9f87ba5c12f347eaba3e256344737c9f','962b624e-1ee0-495e-8018-ec6d665b847b'),
(38,'John Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328321','john.hamilton','JOHN.HAMILTON','john.hamilton@example.com',NULL,'c79b3e582bed4f52b20447ec15ae4fc4','52c2bf86-55d7-4471-b429-cd24a6324317'),
(39,'Katherine Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328322','katherine.hamilton','KATHERINE.HAMILTON','katherine.hamilton@example.com',NULL,'ce0d4857612c4acf8e02a44dce9b9293','bcc13aed-30fe-4fc6-b434-23b2e9e5f32f'),
(40,'Tim Hamilton',0,0,1,NULL,'2026-12-25 08:41:06.328323','tim.hamilton','TIM.HAMILTON','tim.hamilton@example.com',NULL,'c55287556a844de39f9c1eca60504af6','727d116d-d05b-4ad8-8034-84efb8b019ca'),
(41,'Ada Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328325','ada.hopper','ADA.HOPPER','ada.hopper@example.com',NULL,'bbbebe8e47504bb78c6e530dea9f506a','9b697742-3f16-4cd1-bcba-82bc86f2ac27'),
(42,'Alan Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328326','alan.hopper','ALAN.HOPPER','alan.hopper@example.com',NULL,'c59ed4791dd143f19152e09e6f581fc1','bb4d5200-0c53-43c2-888a-58ca4b585336'),
(43,'Barbara Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328327','barbara.hopper','BARBARA.HOPPER','barbara.hopper@example.com',NULL,'e4b7ca3cb37645c79d47e000947d301a','2084932b-3533-43fa-8ced-c275e92376fb'),
(44,'Donald Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328329','donald.hopper','DONALD.HOPPER','donald.hopper@example.com',NULL,'6cca1f37f01144af8558bff254a8f527','eedcd846-2b08-4f3c-8c24-36352d0b4c06'),
(45,'Edsger Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328330','edsger.hopper','EDSGER.HOPPER','edsger.hopper@example.com',NULL,'e3b7093663ac49ac97d6f28cb9e05435','bcdcd5d1-845c-47c4-b6ef-f44a41ec14e1'),
(46,'Frances Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328331','frances.hopper','FRANCES.HOPPER','frances.hopper@example.com',NULL,'49e10ded8e0847e28263038c1d32991c','9e475cfc-9055-42fd-a401-c242beacf042'),
(47,'Grace Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328342','grace.hopper','GRACE.HOPPER','grace.hopper@example.com',NULL,'1f5fb249de38498faeaac99da9579107','d68f4008-58e0-4071-80b4-e492c034bcb8'),
(48,'John Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328343','john.hopper','JOHN.HOPPER','john.hopper@example.com',NULL,'559d489dce334642948b8984df06b237','937f6a1a-333a-455b-bf20-832af6292c3d'),
(49,'Katherine Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328345','katherine.hopper','KATHERINE.HOPPER','katherine.hopper@example.com',NULL,'d7b618f235e9481a82351f39b85345ef','230c1439-3e11-4fd8-80bb-f4916026a20c'),
(50,'Tim Hopper',0,0,1,NULL,'2026-12-25 08:41:06.328346','tim.hopper','TIM.HOPPER','tim.hopper@example.com',NULL,'3fca91e67f6f4346968b5dfb188b0eb6','4a6b27f9-661e-436a-8bd2-6973da95a73d'),
(51,'Ada Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328348','ada.johnson','ADA.JOHNSON','ada.johnson@example.com',NULL,'77d61acf42e54620b9c71842608ce7ed','a4f51ba6-f01d-42f9-8006-b0c630423c77'),
(52,'Alan Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328349','alan.johnson','ALAN.JOHNSON','alan.johnson@example.com',NULL,'526bf85a81144f3aa039cfcaf015c45e','02a2ce31-ba6f-47be-ab7b-0688e64e2b0c'),
(53,'Barbara Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328350','barbara.johnson','BARBARA.JOHNSON','barbara.johnson@example.com',NULL,'3e6cb695c49f4730bdf1dc6d09265c7a','aa91c1c0-fc9a-40d6-89b1-899cb2f4f7a8'),
(54,'Donald Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328352','donald.johnson','DONALD.JOHNSON','donald.johnson@example.com',NULL,'77cb09dd0b5f4d0d86d4599691fbb820','2f1fc8f1-afc7-4aa6-a016-28058aae1204'),
(55,'Edsger Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328353','edsger.johnson','EDSGER.JOHNSON','edsger.johnson@example.com',NULL,'83295d8d5e184728a754efd898aeac21','2bb3fa4a-2e66-4e6e-b619-d502460ebc16'),
(56,'Frances Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328354','frances.johnson','FRANCES.JOHNSON','frances.johnson@example.com',NULL,'b0f68ab2de9341de9274dd18ca38f592','12fe9656-6368-44f3-8841-eca6045c0e4d'),
(57,'Grace Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328376','grace.johnson','GRACE.JOHNSON','grace.johnson@example.com',NULL,'b12e1d15f7ee445fbbcf694e923843c6','c176702b-fc2f-466a-b1b2-c3be66833739'),
(58,'John Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328378','john.johnson','JOHN.JOHNSON','john.johnson@example.com',NULL,'b5755dda30ed4d7b873cbbc33113717b','208a1c27-7813-40c6-a8a2-f4399db32d60'),
(59,'Katherine Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328379','katherine.johnson','KATHERINE.JOHNSON','katherine.johnson@example.com',NULL,'9f1f6b4d92714c69822e84bb85c941b6','69f1ce48-cb68-4e71-afec-4f567a9f56a9'),
(60,'Tim Johnson',0,0,1,NULL,'2026-12-25 08:41:06.328381','tim.johnson','TIM.JOHNSON','tim.johnson@example.com',NULL,'fd7e108edc4d41f38832a02f3ff6747e','3e3fd30d-85ea-4e40-811f-8576e7a02c54'),
(61,'Ada Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328382','ada.knuth','ADA.KNUTH','ada.knuth@example.com',NULL,'dc8b7e9d95754b7788aee109d2284656','7572329c-2e1a-403c-9859-760682bb0682'),
(62,'Alan Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328383','alan.knuth','ALAN.KNUTH','alan.knuth@example.com',NULL,'05d270a585b0406d88b6eb5a9571d16e','97cf2918-3f47-4b51-a990-bf36e7704fe3'),
(63,'Barbara Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328385','barbara.knuth','BARBARA.KNUTH','barbara.knuth@example.com',NULL,'8874ed9724814697a2b7af1b56100c43','3fea256e-2213-4b16-a3bb-a48aebd977d3'),
(64,'Donald Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328386','donald.knuth','DONALD.KNUTH','donald.knuth@example.com',NULL,'92196fd48d1c434aab4737b4ecb6ef51','cd42add8-0979-408a-8c83-4e110b99c34e'),
(65,'Edsger Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328387','edsger.knuth','EDSGER.KNUTH','edsger.knuth@example.com',NULL,'80e99c0bff2546ea9c4b6eaa5236cc99','89616999-b3ea-459d-a619-3237393d3d23'),
(66,'Frances Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328389','frances.knuth','FRANCES.KNUTH','frances.knuth@example.com',NULL,'d26ceeb859c1418c903c20450a14408d','ddad6078-2d8d-47ff-add8-bee757eada54'),
(67,'Grace Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328390','grace.knuth','GRACE.KNUTH','grace.knuth@example.com',NULL,'8d21a6f10c964e0cb1a066b2442d5bb4','daccc22c-c9f6-430a-a629-3f81c8677c6e'),
(68,'John Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328407','john.knuth','JOHN.KNUTH','john.knuth@example.com',NULL,'b06050b62e50443bbe6ec18c76d16c18','9799c997-83c6-4769-b0af-743e4e72f73f'),
(69,'Katherine Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328409','katherine.knuth','KATHERINE.KNUTH','katherine.knuth@example.com',NULL,'3e88b90093ba4a40b1ea614d748d5be9','81087cad-048f-436f-bddd-67fb9b6bb838'),
(70,'Tim Knuth',0,0,1,NULL,'2026-12-25 08:41:06.328410','tim.knuth','TIM.KNUTH','tim.knuth@example.com',NULL,'dc6d477c86074bdea214cca28a6d2214','b44a4f34-8064-4931-a501-7351fd7118e6'),
(71,'Ada Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328411','ada.liskov','ADA.LISKOV','ada.liskov@example.com',NULL,'02faac4bc668442988ddabcf93ab9618','426d63f3-f6d8-4987-9ad5-32957d8e8aee'),
(72,'Alan Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328413','alan.liskov','ALAN.LISKOV','alan.liskov@example.com',NULL,'2d144ba14ba64f49b3aafa4648f45b5f','91de8777-5108-4807-b4cd-9ecabff83563'),
(73,'Barbara Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328414','barbara.liskov','BARBARA.LISKOV','barbara.liskov@example.com',NULL,'cbfbf8e799a1465b9282e8dd15307cb5','15124344-6554-4ca7-8bde-cb48941cc23f'),
(74,'Donald Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328415','donald.liskov','DONALD.LISKOV','donald.liskov@example.com',NULL,'5b8ff97e267145678212d71c505e4f21','e89116fa-53fe-4711-9d7e-6df4b72c4969'),
(75,'Edsger Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328417','edsger.liskov','EDSGER.LISKOV','edsger.liskov@example.com',NULL,'ede7b9398a1b443691ce7e84773ff4e9','8e7e442d-f723-4fda-a664-4bfebff5b53d'),
(76,'Frances Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328418','frances.liskov','FRANCES.LISKOV','frances.liskov@example.com',NULL,'79befec86dd84182b3c575fd7d976709','e22a6970-da69-46bd-a497-a36dcdfd576a'),
(77,'Grace Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328419','grace.liskov','GRACE.LISKOV','grace.liskov@example.com',NULL,'53108cdbe23940b3a5ecc3306b3f08f7','aa5e0e2f-26f9-4756-b77e-c22c380c4b80'),
(78,'John Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328431','john.liskov','JOHN.LISKOV','john.liskov@example.com',NULL,'28d03f99ed884b84bde5eced1f44c2fa','f1edc976-366b-4824-84e5-5b4521e6d733'),
(79,'Katherine Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328433','katherine.liskov','KATHERINE.LISKOV','katherine.liskov@example.com',NULL,'a9074ebbaf964f05b1852f65c0533533','e626d184-05cb-4f04-9819-4a4d0d15e471'),
(80,'Tim Liskov',0,0,1,NULL,'2026-12-25 08:41:06.328434','tim.liskov','TIM.LISKOV','tim.liskov@example.com',NULL,'8b8f77cfcf154a20a17dddf391dd6b3b','69f5795d-f29e-470f-8a70-c08d21a00be5'),
(81,'Ada Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328436','ada.lovelace','ADA.LOVELACE','ada.lovelace@example.com',NULL,'19754140b37d42d6b90a528fc56973c8','d087e4ca-5335-4dcc-81b8-282aede52bb6'),
(82,'Alan Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328437','alan.lovelace','ALAN.LOVELACE','alan.lovelace@example.com',NULL,'1d2c98259c8046a497a1e166dd7b213c','9d396a0b-e425-4366-88ec-03c08f35482c'),
(83,'Barbara Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328438','barbara.lovelace','BARBARA.LOVELACE','barbara.lovelace@example.com',NULL,'338897d4d67f4e13b65c901adffa2f75','9133e079-c8f8-4074-abfd-eb608d3c71f3'),
(84,'Donald Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328440','donald.lovelace','DONALD.LOVELACE','donald.lovelace@example.com',NULL,'1d81f6b817554420aa60ca032f486832','228a6e4c-5654-4a30-ac39-5904c6ae9471'),
(85,'Edsger Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328441','edsger.lovelace','EDSGER.LOVELACE','edsger.lovelace@example.com',NULL,'17cf8c1afa7044b5a7abeb58af07af58','44f62a61-b5e2-44ba-ac15-3a9c2f2732d5'),
(86,'Frances Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328442','frances.lovelace','FRANCES.LOVELACE','frances.lovelace@example.com',NULL,'ad52317a6c44439987bee480438b9140','742349de-afff-4474-8da8-58d97dfa9a12'),
(87,'Grace Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328443','grace.lovelace','GRACE.LOVELACE','grace.lovelace@example.com',NULL,'f42b3b179419465d93aa88433045e498','fe937ebe-cbb6-4cdf-b7a5-a47f3e3099ef'),
(88,'John Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328445','john.lovelace','JOHN.LOVELACE','john.lovelace@example.com',NULL,'56a403461b64472da38d3abc9597d446','8f0e64d9-74d6-41a4-a7f6-adb2d0f57bac'),
(89,'Katherine Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328456','katherine.lovelace','KATHERINE.LOVELACE','katherine.lovelace@example.com',NULL,'367de3159d9643069470518746f59ad0','1a8cf9e1-8769-4d90-9267-e05419b97e60'),
(90,'Tim Lovelace',0,0,1,NULL,'2026-12-25 08:41:06.328458','tim.lovelace','TIM.LOVELACE','tim.lovelace@example.com',NULL,'dcfe4ba88b66458b84a6c556f68e75de','2feac3a6-1da6-4586-80c8-490fc2abc2fe'),
(91,'Ada Turing',0,0,1,NULL,'2026-12-25 08:41:06.328459','ada.turing','ADA.TURING','ada.turing@example.com',NULL,'08e32761438c43b395b021cbc369abef','4fc704c4-0f42-46f6-894c-c809f147f3e7'),
(92,'Alan Turing',0,0,1,NULL,'2026-12-25 08:41:06.328461','alan.turing','ALAN.TURING','alan.turing@example.com',NULL,'7876a08cc37649559b80ddf4ff7ee414','d9c12284-9fae-43d3-8d3c-d454b95bfa85'),
(93,'Barbara Turing',0,0,1,NULL,'2026-12-25 08:41:06.328462','barbara.turing','BARBARA.TURING','barbara.turing@example.com',NULL,'11cc3357f065444aa317ab1ae63dacfb','cc3fb2d2-5f26-4865-a0cc-5b833033bed4'),
(94,'Donald Turing',0,0,1,NULL,'2026-12-25 08:41:06.328463','donald.turing','DONALD.TURING','donald.turing@example.com',NULL,'e1bde092d37a45da99a42b820cb4d137','eb2b55e5-e3e6-4bb3-94c8-dd67c8a30c53'),
(95,'Edsger Turing',0,0,1,NULL,'2026-12-25 08:41:06.328465','edsger.turing','EDSGER.TURING','edsger.turing@example.com',NULL,'1f78bf21c0324b8cbeade9ca9dbdd045','cf61b016-8fa6-49f0-90d6-0d9859eb9041'),
(96,'Frances Turing',0,0,1,NULL,'2026-12-25 08:41:06.328466','frances.turing','FRANCES.TURING','frances.turing@example.com',NULL,'5503675bdc714455b766bc1443feb88a','dd2e2bef-07d4-4abf-8560-af6a9f5ce9a6'),
(97,'Grace Turing',0,0,1,NULL,'2026-12-25 08:41:06.328467','grace.turing','GRACE.TURING','grace.turing@example.com',NULL,'dd4083b9b83f4e1c90e50889bfcc1399','838adee9-5ccc-4644-a7f9-230e2d01a613'),
(98,'John Turing',0,0,1,NULL,'2026-12-25 08:41:06.328469','john.turing','JOHN.TURING','john.turing@example.com',NULL,'c1b2cfebe6c0486aa20a0d25f65f65e6','5ec5750e-d439-4977-8d44-241c3f919913'),
(99,'Katherine Turing',0,0,1,NULL,'2026-12-25 08:41:06.328470','katherine.turing','KATHERINE.TURING','katherine.turing@example.com',NULL,'22d6ddbf448e48cd85e472f182f396d6','cfee83a2-382b-4b83-9145-d0b3be0565c6'),
(100,'Tim Turing',0,0,1,NULL,'2026-12-25 08:41:06.328482','tim.turing','TIM.TURING','tim.turing@example.com',NULL,'8e09bbb33ade4256ba7fc4734ba1552d','c84107cf-88af-43ea-b883-6d6f78aabace'),
(101,'admin',1,1,1,'2026-12-25 08:41:25.342208','2026-12-25 08:41:06.993314','admin','ADMIN','admin@localhost','AQAAAAIAAzRQAAAAEN6F0CcmOhR5U8DXHIGv3whdjc+MrSs+GX2sgyLpg3BNZGphTQqyBkY9gQ4xCvvoDw==','6BNXYEPPC3EPGVMA3WSHQ3SNTZCDFGY3','89fddec0-5018-4df9-b47f-982ea4e878af');
SET FOREIGN_KEY_CHECKS = 1;
