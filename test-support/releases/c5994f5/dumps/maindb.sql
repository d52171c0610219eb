-- maindb as written by commit c5994f51 on MariaDB 10.11, without the rows of data-protection keys and sessions.
SET FOREIGN_KEY_CHECKS = 0;
CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `ProductVersion` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `__EFMigrationsHistory` VALUES
('20261127173006_Initial','9.0.23'),
('20261127225500_ProductChanges','9.0.23'),
('20261218160025_CommittedTransactions','9.0.23'),
('20261220111512_TitleSearch','9.0.23');
CREATE TABLE `committed_transactions` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `started_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_committed_transactions_started_at` (`started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `committed_transactions` VALUES
('01a2ab25-550f-7925-9a5a-842bdc354ad6','2026-12-25 03:01:20.276674'),
('01a2ab25-55ab-7814-9035-1554843ac0ff','2026-12-25 03:01:20.435857'),
('01a2ab25-55df-7e0e-9086-52be0b53555b','2026-12-25 03:01:20.483549'),
('01a2ab25-5612-77f7-869c-3df01213c2f7','2026-12-25 03:01:20.532184'),
('01a2ab25-5621-7080-b39a-b21a87882c38','2026-12-25 03:01:20.548882'),
('01a2ab25-5635-762a-ad4e-ffa35bb594fb','2026-12-25 03:01:20.569132'),
('01a2ab25-5651-7965-b312-94ff97c1aba0','2026-12-25 03:01:20.594482'),
('01a2ab25-5699-7bf0-805f-014cfdd7d8b3','2026-12-25 03:01:20.666807'),
('01a2ab25-56a8-7892-9194-abca51cfe4f0','2026-12-25 03:01:20.681086'),
('01a2ab25-56bd-7f24-be79-3a8675eea650','2026-12-25 03:01:20.707933'),
('01a2ab25-56ce-741c-b9db-225a6fd881d8','2026-12-25 03:01:20.719701'),
('01a2ab25-56e5-7681-a158-ae14cd8c6ca0','2026-12-25 03:01:20.752246'),
('01a2ab25-5705-7ee4-8563-e55a10d9ff98','2026-12-25 03:01:20.777052'),
('01a2ab25-571f-76bf-b3d5-e89e875f29b5','2026-12-25 03:01:20.802534'),
('01a2ab25-5732-79c7-a2a1-73751f4465b5','2026-12-25 03:01:20.822802'),
('01a2ab25-5761-7723-b931-0169ed5e812c','2026-12-25 03:01:20.870387'),
('01a2ab25-577c-7f7e-a3cc-81aba0778658','2026-12-25 03:01:20.894742'),
('01a2ab25-5792-74ee-9cd4-25619506152f','2026-12-25 03:01:20.917755');
CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `inbox` VALUES
('01a2ab24-fe6d-7321-8002-f98352a295f6','2026-12-25 03:01:12.248031'),
('01a2ab24-ffc9-771a-9756-bd55756f9aef','2026-12-25 03:01:12.248031'),
('01a2ab24-ffe8-7334-8033-c20e0faceb6f','2026-12-25 03:01:12.248031'),
('01a2ab24-fff3-795d-ab89-65f2db5cd982','2026-12-25 03:01:12.248031'),
('01a2ab24-fffd-7b42-a7f6-b117ba97ac2a','2026-12-25 03:01:12.248031'),
('01a2ab25-0005-7f95-95ef-0d4080d4a61d','2026-12-25 03:01:12.248031'),
('01a2ab25-000f-7ff6-a736-acea99397a04','2026-12-25 03:01:12.248031'),
('01a2ab25-001c-7d00-b022-4bf02ac0720c','2026-12-25 03:01:12.248031'),
('01a2ab25-002a-72bf-9631-d1dc08ea9727','2026-12-25 03:01:12.248031'),
('01a2ab25-0035-7e5a-af6d-1fd1299f9e43','2026-12-25 03:01:12.248031'),
('01a2ab25-0044-7610-b879-330f875e3a0e','2026-12-25 03:01:12.248031'),
('01a2ab25-0055-76cf-92f6-307a1b632c69','2026-12-25 03:01:12.248031'),
('01a2ab25-47d5-73de-85a9-6bfc82fb7c08','2026-12-25 03:01:17.058977'),
('01a2ab25-487c-7f95-bca3-4a95b7893301','2026-12-25 03:01:17.186626'),
('01a2ab25-48a8-7b6e-bd26-060a7b48c9f8','2026-12-25 03:01:17.186626'),
('01a2ab25-48b1-7651-8df4-1be9b11ab3e7','2026-12-25 03:01:17.186626'),
('01a2ab25-48b7-7132-96f9-abab2ec90306','2026-12-25 03:01:17.186626'),
('01a2ab25-48c6-7552-a458-5a226815a6c2','2026-12-25 03:01:17.278017'),
('01a2ab25-6076-7484-8b5e-de6d8357cb8a','2026-12-25 03:01:23.244303'),
('01a2ab25-60be-7bae-a601-83e4d3c886ca','2026-12-25 03:01:23.370802'),
('01a2ab25-60d0-7f81-bd9c-098275f6cb26','2026-12-25 03:01:23.370802'),
('01a2ab25-60e3-7500-9de8-dda7a02b584b','2026-12-25 03:01:23.370802'),
('01a2ab25-60f1-7d58-acf0-f254c156a48c','2026-12-25 03:01:23.492268');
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
) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
CREATE TABLE `product` (
  `id` int(11) NOT NULL,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `version` bigint(20) NOT NULL,
  `deleted_at` datetime(6) DEFAULT NULL,
  `changed_at` datetime(6) NOT NULL DEFAULT '0001-01-01 00:00:00.000000',
  PRIMARY KEY (`id`),
  KEY `ix_product_deleted_at` (`deleted_at`),
  KEY `ix_product_changed_at` (`changed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product` VALUES
(1,'Stoneware mug','/pictures/mug.svg',1,NULL,'2026-12-25 03:01:12.776195'),
(2,'Desk lamp','/pictures/lamp.svg',1,NULL,'2026-12-25 03:01:12.777602'),
(3,'Oak chair','/pictures/chair.svg',1,NULL,'2026-12-25 03:01:12.777643'),
(4,'Dotted notebook','/pictures/notebook.svg',1,NULL,'2026-12-25 03:01:12.777662'),
(5,'Studio headphones','/pictures/headphones.svg',1,NULL,'2026-12-25 03:01:12.777667'),
(6,'City bicycle','/pictures/bicycle.svg',1,NULL,'2026-12-25 03:01:12.777672'),
(7,'Rubber plant','/pictures/plant.svg',1,NULL,'2026-12-25 03:01:12.777683'),
(8,'Film camera','/pictures/camera.svg',1,NULL,'2026-12-25 03:01:12.777702'),
(9,'Wall clock','/pictures/clock.svg',1,NULL,'2026-12-25 03:01:12.777726'),
(10,'Canvas backpack','/pictures/backpack.svg',1,NULL,'2026-12-25 03:01:12.777731'),
(11,'Cast-iron teapot','/pictures/teapot.svg',1,NULL,'2026-12-25 03:01:12.777735'),
(12,'Travel guitar','/pictures/guitar.svg',1,NULL,'2026-12-25 03:01:12.777756'),
(13,'Straße 🍵 茶, renamed','/pictures/teapot.svg',2,NULL,'2026-12-25 03:01:23.250213'),
(14,'The \"Big\" pan \\ 100%','/pictures/mug.svg',1,NULL,'2026-12-25 03:01:17.191503'),
(15,'Hidden teapot','/pictures/mug.svg',2,'2026-12-25 03:01:23.377468','2026-12-25 03:01:23.377468'),
(16,'Deleted vase','/pictures/mug.svg',2,'2026-12-25 03:01:23.497362','2026-12-25 03:01:23.497362'),
(17,'Shown again','/pictures/mug.svg',3,NULL,'2026-12-25 03:01:23.377485'),
(18,'With a photo','http://localhost:26052/pictures/566baaa8e2052c6326adc335fbe8e1bf.webp',1,NULL,'2026-12-25 03:01:17.280714');
CREATE TABLE `product_changes` (
  `slot` int(11) NOT NULL,
  `changes` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_changes` VALUES
(0,201435543855),
(28,7);
CREATE TABLE `product_user` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `user_id` int(11) NOT NULL,
  `product_id` int(11) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_user_user_product` (`user_id`,`product_id`),
  KEY `ix_product_user_product` (`product_id`)
) ENGINE=InnoDB AUTO_INCREMENT=19 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
INSERT INTO `product_user` VALUES
(1,34,13,'01a2ab25-54f6-70d1-aaa5-6ab42511a059'),
(2,23,14,'01a2ab25-55ab-704e-a4ae-05846fc712b8'),
(3,25,15,'01a2ab25-55de-7e4c-bc95-75ca7c6cac64'),
(4,28,16,'01a2ab25-5611-730f-9dd1-99f7d5cb01bd'),
(5,86,17,'01a2ab25-5621-7eb1-80a5-cebbc1a888e9'),
(6,18,18,'01a2ab25-5634-7558-b58d-a2d37451c0f5'),
(7,43,13,'01a2ab25-5651-7b72-aeac-f779104a7861'),
(8,12,14,'01a2ab25-5699-7021-a665-b79559cb523d'),
(9,93,15,'01a2ab25-56a7-71d7-8bb7-b5cc63fc7d58'),
(10,45,16,'01a2ab25-56bc-7625-a16f-30f02eeff995'),
(11,23,17,'01a2ab25-56ce-754f-9b81-2928439d9edb'),
(12,31,18,'01a2ab25-56e5-774e-a8fe-d24130f06d5b'),
(13,33,13,'01a2ab25-5705-77fc-bd58-5e27ee406fb7'),
(14,74,14,'01a2ab25-571f-7ff3-84d5-a746c5ac46b7'),
(15,67,15,'01a2ab25-5732-7da3-8a34-1cc8bb9e915f'),
(16,51,16,'01a2ab25-5761-7175-9315-7af5dbda87bb'),
(17,15,17,'01a2ab25-577c-7a00-8db4-4daec37fa046'),
(18,48,18,'01a2ab25-5792-75e5-b24a-d302d086e706');
CREATE TABLE `protection_keys` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `xml` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
SET FOREIGN_KEY_CHECKS = 1;
