-- A database of commit 628535c with invented rows. The migration tests restore it.

CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) NOT NULL,
  `ProductVersion` varchar(32) NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261123181504_Initial', '9.0.23'),
('20261123184600_LikeMessageId', '9.0.23'),
('20261123191830_FormKeys', '9.0.23');

CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a28600-0000-7000-8000-000000000021', '2026-11-27 08:10:00.123456');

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
(310, '01a28600-0000-7000-8000-000000000031', 'product_liked', 'product_liked', 0x33, NULL, 2, NULL, NULL, '2026-11-27 08:15:00.123456', 0, NULL, NULL);

CREATE TABLE `product` (
  `id` int NOT NULL,
  `title` varchar(200) NOT NULL,
  `image` varchar(200) NOT NULL,
  `version` bigint NOT NULL,
  `deleted_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1, 'Stoneware mug', '/pictures/mug.svg', 1, NULL),
(2, '', '', 3, '2026-11-27 08:13:00.123456'),
(3, 'Tea 🍵', '=1+1 ''quoted''', 2, NULL);

CREATE TABLE `product_user` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `user_id` int NOT NULL,
  `product_id` int NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_general_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_user_user_product` (`user_id`,`product_id`),
  KEY `ix_product_user_product` (`product_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_user` VALUES
(1, 1, 1, '01a28600-0000-7000-8000-000000000001'),
(2, 2, 1, '01a28600-0000-7000-8000-000000000002'),
(5, 2, 3, NULL);

CREATE TABLE `protection_keys` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(200) NOT NULL,
  `xml` text NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `protection_keys` VALUES
(1, 'key-5a0f1f6e-0000-4000-8000-000000000002', '<key id="5a0f1f6e-0000-4000-8000-000000000001" version="1"><creationDate>2026-11-27T08:00:00Z</creationDate></key>');
