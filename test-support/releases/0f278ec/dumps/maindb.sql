-- maindb as written by commit 0f278ec2 on MariaDB 10.11, without the rows of data-protection keys.
SET FOREIGN_KEY_CHECKS = 0;
CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `ProductVersion` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261127173006_Initial','9.0.23'),
('20261127225500_ProductChanges','9.0.23');
CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a2ac5c-67ac-7f91-bfd4-20b7db0f7539','2026-12-25 08:41:22.538340'),
('01a2ac5c-6831-780a-b748-f50547d13dbb','2026-12-25 08:41:22.538340'),
('01a2ac5c-6839-75d8-850d-102628e0a491','2026-12-25 08:41:22.538340'),
('01a2ac5c-6845-7436-b147-34fe38b9aa4e','2026-12-25 08:41:22.538340'),
('01a2ac5c-6849-73e9-9d45-cdd9f4444dcc','2026-12-25 08:41:22.538340'),
('01a2ac5c-6854-7ff9-8737-f6dba08a3efa','2026-12-25 08:41:22.538340'),
('01a2ac5c-6859-7a8d-9170-55f47e67ead4','2026-12-25 08:41:22.538340'),
('01a2ac5c-685d-72df-9738-5777256d0999','2026-12-25 08:41:22.538340'),
('01a2ac5c-6863-7027-af0e-1732cbf6f272','2026-12-25 08:41:22.538340'),
('01a2ac5c-686f-735f-99df-1b65e7b24148','2026-12-25 08:41:22.538340'),
('01a2ac5c-6874-791e-a27f-b48ba9e4c710','2026-12-25 08:41:22.538340'),
('01a2ac5c-687b-7d60-873c-c808716a3e04','2026-12-25 08:41:22.538340'),
('01a2ac5c-9e95-713e-80ec-c50baa6b52e5','2026-12-25 08:41:22.871711'),
('01a2ac5c-a06c-7dcb-bed4-c1f415b5efa5','2026-12-25 08:41:22.871711'),
('01a2ac5c-a09a-7f61-99c4-7e9b3b6cf472','2026-12-25 08:41:22.871711'),
('01a2ac5c-a148-7819-9aa0-2889e8a2f8aa','2026-12-25 08:41:22.871711'),
('01a2ac5c-a1af-7de1-864a-53c5a30416b7','2026-12-25 08:41:22.871711');
CREATE TABLE `inbox_unacknowledged` (
  `delivery_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `fingerprint` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `applied_at` datetime(6) NOT NULL,
  PRIMARY KEY (`delivery_id`),
  KEY `ix_inbox_unacknowledged_applied_at` (`applied_at`),
  KEY `ix_inbox_unacknowledged_fingerprint` (`fingerprint`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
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
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `outbox` VALUES
(6,'01a2ac5c-bf0f-7bad-b8e6-9f6de167561c','product_liked','product_liked',0x33,NULL,5,'00-9d34e327723509da9f83609a6aed35e7-cfe3999bb327c12e-00',NULL,'2026-12-25 08:41:29.103040',0,NULL,NULL);
CREATE TABLE `product` (
  `id` int(11) NOT NULL,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `version` bigint(20) NOT NULL,
  `deleted_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_product_deleted_at` (`deleted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1,'Stoneware mug','/pictures/mug.svg',1,NULL),
(2,'Desk lamp','/pictures/lamp.svg',1,NULL),
(3,'Oak chair','/pictures/chair.svg',1,NULL),
(4,'Dotted notebook','/pictures/notebook.svg',1,NULL),
(5,'Studio headphones','/pictures/headphones.svg',1,NULL),
(6,'City bicycle','/pictures/bicycle.svg',1,NULL),
(7,'Rubber plant','/pictures/plant.svg',1,NULL),
(8,'Film camera','/pictures/camera.svg',1,NULL),
(9,'Wall clock','/pictures/clock.svg',1,NULL),
(10,'Canvas backpack','/pictures/backpack.svg',1,NULL),
(11,'Cast-iron teapot','/pictures/teapot.svg',1,NULL),
(12,'Travel guitar','/pictures/guitar.svg',1,NULL),
(13,'Große Tasse','/pictures/mug.svg',1,NULL),
(14,'Teapot 🫖','/pictures/teapot.svg',2,NULL),
(15,'Łódź \"poster\"','/pictures/mug.svg',2,'2026-12-25 08:41:22.872864');
CREATE TABLE `product_changes` (
  `slot` int(11) NOT NULL,
  `changes` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_changes` VALUES
(0,354659051320),
(24,2);
CREATE TABLE `product_user` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `user_id` int(11) NOT NULL,
  `product_id` int(11) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_user_user_product` (`user_id`,`product_id`),
  KEY `ix_product_user_product` (`product_id`)
) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_user` VALUES
(1,9,1,'01a2ac5c-a93b-7d11-bf4f-7d6234b0405b'),
(2,37,1,'01a2ac5c-aa34-7b9f-a2d0-09b584987f56'),
(3,87,2,'01a2ac5c-aa72-7719-8a9f-827f5852f2b7'),
(4,35,13,'01a2ac5c-aa95-73d8-bfae-f4bd0bfa1675'),
(5,54,14,'01a2ac5c-aa9f-7f74-bc6e-5e745a4fa26a'),
(6,5,3,'01a2ac5c-bf0f-7bad-b8e6-9f6de167561c');
CREATE TABLE `protection_keys` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  `xml` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
SET FOREIGN_KEY_CHECKS = 1;
