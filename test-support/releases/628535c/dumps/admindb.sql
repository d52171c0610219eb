-- A database of commit 628535c with invented rows. The migration tests restore it.

CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) NOT NULL,
  `ProductVersion` varchar(32) NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261123181450_Initial', '9.0.23'),
('20261123185224_LikesByHour', '9.0.23'),
('20261123190424_Identity', '9.0.23');

CREATE TABLE `users` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(150) NOT NULL,
  `email` varchar(254) NOT NULL,
  `concurrency_stamp` varchar(64) DEFAULT NULL,
  `date_joined` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  `is_active` tinyint(1) NOT NULL DEFAULT 1,
  `is_staff` tinyint(1) NOT NULL DEFAULT 0,
  `is_superuser` tinyint(1) NOT NULL DEFAULT 0,
  `last_login` datetime(6) DEFAULT NULL,
  `normalized_username` varchar(150) DEFAULT NULL,
  `password_hash` varchar(256) DEFAULT NULL,
  `security_stamp` varchar(64) DEFAULT NULL,
  `username` varchar(150) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_users_email` (`email`),
  UNIQUE KEY `ux_users_username` (`normalized_username`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `users` VALUES
(1, 'Ada Example', 'ada@shop.example', 'c1', '2026-11-27 08:01:00.123456', 1, 0, 0, NULL, 'ADA', NULL, 's1', 'ada'),
(2, 'Nils Ærø', 'nils@shop.example', 'c2', '2026-11-27 08:02:00.123456', 1, 1, 0, '2026-11-27 08:30:00.123456', 'NILS', 'AQAAAAIAAzRQ-invented', 's2', 'nils'),
(3, 'Root O''Hara', 'root@lodz.example', 'c3', '2026-11-27 08:03:00.123456', 1, 1, 1, '2026-11-27 08:31:00.123456', 'ROOT', 'AQAAAAIAAzRQ-invented', 's3', 'root'),
(4, 'Without account', 'łódź@lodz.example', NULL, '2026-11-27 08:04:00.123456', 0, 0, 0, NULL, NULL, NULL, NULL, NULL);

CREATE TABLE `groups` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(150) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_groups_name` (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `groups` VALUES
(1, 'Shop staff'),
(2, 'Straße'),
(3, 'Łódź');

CREATE TABLE `api_tokens` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(100) NOT NULL,
  `prefix` varchar(20) NOT NULL,
  `hash` binary(32) NOT NULL,
  `scopes` varchar(200) NOT NULL,
  `owner_id` int NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `expires_at` datetime(6) DEFAULT NULL,
  `last_used_at` datetime(6) DEFAULT NULL,
  `revoked_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_api_tokens_hash` (`hash`),
  KEY `IX_api_tokens_owner_id` (`owner_id`),
  CONSTRAINT `fk_api_tokens_owner` FOREIGN KEY (`owner_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `api_tokens` VALUES
(1, 'importer', 'ppt_aaaaaa', 0xCA978112CA1BBDCAFAC231B39A23DC4DA786EFF8147C4E72B9807785AFEE48BB, 'products:read products:write', 3, '2026-11-27 08:05:00.123456', '2027-11-27 08:05:00.000000', '2026-11-27 08:09:00.123456', NULL),
(2, 'old', 'ppt_bbbbbb', 0x3E23E8160039594A33894F6564E1B1348BBD7A0088D42C4ACB73EEAED59C009D, 'products:read', 2, '2026-11-27 08:06:00.123456', NULL, NULL, '2026-11-27 08:07:00.123456');

CREATE TABLE `audit_log` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `at` datetime(6) NOT NULL,
  `kind` varchar(30) NOT NULL,
  `actor` varchar(150) NOT NULL,
  `address` varchar(45) NOT NULL,
  `subject` varchar(300) NOT NULL,
  `details` varchar(2000) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_audit_log_at` (`at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `audit_log` VALUES
(1, '2026-11-27 08:01:00.123456', 'UserAdded', 'command line', '', 'user root', 'superuser'),
(2, '2026-11-27 08:08:00.123456', 'GroupAdded', 'root', '127.0.0.1', 'group Straße', 'tokens.change, deadletters.add');

CREATE TABLE `group_permissions` (
  `group_id` int NOT NULL,
  `permission` varchar(100) NOT NULL,
  PRIMARY KEY (`group_id`,`permission`),
  CONSTRAINT `fk_group_permissions_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `group_permissions` VALUES
(1, 'products.view'),
(1, 'tokens.view'),
(1, 'tokens.change'),
(2, 'deadletters.add'),
(2, 'deadletters.view'),
(2, 'tokens.change');

CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a28600-0000-7000-8000-000000000001', '2026-11-27 08:10:00.123456'),
('01a28600-0000-7000-8000-000000000002', '2026-11-27 08:11:00.123456');

CREATE TABLE `outbox` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `exchange` varchar(255) NOT NULL,
  `type` varchar(255) NOT NULL,
  `body` mediumblob NOT NULL,
  `version` bigint DEFAULT NULL,
  `user_id` int DEFAULT NULL,
  `trace_parent` varchar(55) DEFAULT NULL,
  `trace_state` varchar(512) DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `attempts` int NOT NULL,
  `next_attempt_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(500) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_outbox_message_id` (`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `outbox` VALUES
(7, '01a28600-0000-7000-8000-000000000007', 'product_created', 'product_created', 0x7B226964223A332C227469746C65223A2254656120F09F8DB5222C22696D616765223A2274222C226C696B6573223A307D, 1, NULL, '00-58db8a93350512bd63e54b0c7014c97f-c959c84476fb19b3-01', NULL, '2026-11-27 08:12:00.123456', 0, NULL, NULL),
(8, '01a28600-0000-7000-8000-000000000008', 'product_created', 'product_deleted', 0x32, 3, NULL, NULL, NULL, '2026-11-27 08:13:00.123456', 2, '2026-11-27 08:14:00.123456', 'The broker is unavailable.');

CREATE TABLE `product` (
  `id` int NOT NULL AUTO_INCREMENT,
  `title` varchar(200) NOT NULL,
  `image` varchar(200) NOT NULL,
  `likes` bigint unsigned NOT NULL,
  `initial_likes` bigint unsigned NOT NULL,
  `version` bigint NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `updated_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1, 'Stoneware mug', '/pictures/mug.svg', 3, 0, 1, '2026-11-27 08:01:00.123456', '2026-11-27 08:01:00.123456'),
(3, 'Tea 🍵', '=1+1 ''quoted''', 18446744073709551615, 5, 2, '2026-11-27 08:02:00.123456', '2026-11-27 08:12:00.123456'),
(4, 'ÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜÜ', 'i', 0, 0, 1, '2026-11-27 08:03:00.123456', '2026-11-27 08:03:00.123456');

CREATE TABLE `product_history` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `product_id` int NOT NULL,
  `version` bigint NOT NULL,
  `kind` varchar(20) NOT NULL,
  `title` varchar(200) NOT NULL,
  `image` varchar(200) NOT NULL,
  `actor` varchar(150) NOT NULL,
  `changed_at` datetime(6) NOT NULL,
  `initial_likes` bigint unsigned NOT NULL DEFAULT 0,
  `likes` bigint unsigned NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_history_product_version` (`product_id`,`version`),
  KEY `ix_product_history_changed_at` (`changed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_history` VALUES
(1, 1, 1, 'Created', 'Stoneware mug', '/pictures/mug.svg', 'seed', '2026-11-27 08:01:00.123456', 0, 0),
(2, 2, 1, 'Created', 'Lamp', 'l', 'nils', '2026-11-27 08:02:00.123456', 0, 0),
(3, 2, 3, 'Deleted', 'Lamp', 'l', 'nils', '2026-11-27 08:13:00.123456', 1, 4);

CREATE TABLE `product_likes_hourly` (
  `product_id` int NOT NULL,
  `hour` datetime NOT NULL,
  `likes` bigint unsigned NOT NULL,
  PRIMARY KEY (`product_id`,`hour`),
  KEY `ix_product_likes_hourly_hour` (`hour`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_likes_hourly` VALUES
(1, '2026-11-27 08:00:00', 3),
(3, '2026-11-27 09:00:00', 7);

CREATE TABLE `protection_keys` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(200) NOT NULL,
  `xml` text NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `protection_keys` VALUES
(1, 'key-5a0f1f6e-0000-4000-8000-000000000001', '<key id="5a0f1f6e-0000-4000-8000-000000000001" version="1"><creationDate>2026-11-27T08:00:00Z</creationDate></key>');

CREATE TABLE `sessions` (
  `id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int NOT NULL,
  `stamp` varchar(64) NOT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_seen_at` datetime(6) NOT NULL,
  `address` varchar(45) NOT NULL,
  `browser` varchar(300) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `IX_sessions_user_id` (`user_id`),
  CONSTRAINT `fk_sessions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `sessions` VALUES
('-A3YY3dlSimV_Pm-ukBepM6p02ngRdZpm4AK9XPEtUM', 3, 's3', '2026-11-27 08:31:00.123456', '2026-11-27 08:40:00.123456', '127.0.0.1', 'Firefox'),
('IseeXpQQ7p9SNPSSrAt32fb9-Yle_nLRk2ryAY3KDl4', 2, 's2', '2026-11-27 08:30:00.123456', '2026-11-27 08:30:00.123456', '::1', 'nils'' browser');

CREATE TABLE `sign_in_failures` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `account` varchar(150) NOT NULL,
  `address` varchar(45) NOT NULL,
  `at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_sign_in_failures_account` (`account`,`at`),
  KEY `ix_sign_in_failures_address` (`address`,`at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `sign_in_failures` VALUES
(4, 'NILS', '127.0.0.1', '2026-11-27 08:29:00.123456');

CREATE TABLE `user_groups` (
  `user_id` int NOT NULL,
  `group_id` int NOT NULL,
  PRIMARY KEY (`user_id`,`group_id`),
  KEY `IX_user_groups_group_id` (`group_id`),
  CONSTRAINT `fk_user_groups_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE,
  CONSTRAINT `fk_user_groups_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `user_groups` VALUES
(2, 1),
(3, 2);

CREATE TABLE `user_permissions` (
  `user_id` int NOT NULL,
  `permission` varchar(100) NOT NULL,
  PRIMARY KEY (`user_id`,`permission`),
  CONSTRAINT `fk_user_permissions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `user_permissions` VALUES
(2, 'deadletters.add'),
(2, 'products.view'),
(2, 'tokens.change'),
(3, 'tokens.change'),
(3, 'tokens.view');
