-- maindb as written by commit de9c23d7 on MariaDB 10.11, after an upgrade from fdd1c5fa, without the rows of data-protection keys and sessions.
-- The test values of the dumps of fdd1c5f apply. The shop has a time zone. Product 26 has a replaced photo, and 27 is hidden with three likes.

/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!40101 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
DROP TABLE IF EXISTS `__EFMigrationsHistory`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `__EFMigrationsHistory` (
  `MigrationId` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `ProductVersion` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`MigrationId`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `__EFMigrationsHistory` VALUES
('20261127173006_Initial','9.0.23'),
('20261127225500_ProductChanges','9.0.23'),
('20261218160025_CommittedTransactions','9.0.23'),
('20261220111512_TitleSearch','9.0.23'),
('20261225081236_VisitorLikes','9.0.23'),
('20261225115435_ProductDetails','9.0.23'),
('20261225115917_Shop','9.0.23'),
('20261226185934_Galleries','9.0.23'),
('20261226191717_TextPages','9.0.23'),
('20261226204951_Insights','9.0.23'),
('20261228233825_FormerSlugs','9.0.23'),
('20261229032903_SoldOutAndPriceNote','9.0.23'),
('20261229102527_DropSoldOutIndex','9.0.23'),
('20261231171038_ShopFront','9.0.23'),
('20261231173627_PublishedAt','9.0.23'),
('20270101082228_DropUnusedIndexes','9.0.23'),
('20270101145718_FeedId','9.0.23'),
('20270101151630_FormerPriceAndReserved','9.0.23'),
('20270102193253_StuckMessages','9.0.23');
DROP TABLE IF EXISTS `committed_transactions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `committed_transactions` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `started_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_committed_transactions_started_at` (`started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `committed_transactions` VALUES
('01a2d767-aa50-73b3-b5ed-80fc5454242c','2027-01-02 17:17:05.018647'),
('01a2d767-b13f-7980-81d9-3a563d85e0d8','2027-01-02 17:17:06.783508'),
('01a2d767-b387-772e-89c7-0473cb06f82d','2027-01-02 17:17:07.353629'),
('01a2d767-b52a-72e8-a7ea-a0f1b26ed2f9','2027-01-02 17:17:07.782685'),
('01a2d767-b744-73df-903d-9897243fcbc9','2027-01-02 17:17:08.344144'),
('01a2d767-b909-738b-952d-3ca02726eab9','2027-01-02 17:17:08.769507'),
('01a2d767-ba9b-706a-a20b-468d4a46aacb','2027-01-02 17:17:09.151797'),
('01a2d767-bc14-7c29-b0b2-d004a3eef0e7','2027-01-02 17:17:09.536146'),
('01a2d767-be4e-7035-a110-039bd1e7bb02','2027-01-02 17:17:10.162848'),
('01a2d767-c3eb-7f66-a766-817f41659ab6','2027-01-02 17:17:11.553045'),
('01a2d767-c594-77a4-b1c3-ab48069de9e0','2027-01-02 17:17:11.973663'),
('01a2d767-ca31-7fb3-8850-a30fdc995436','2027-01-02 17:17:13.162534'),
('01a2d767-d0fa-77eb-b23b-335255e1beae','2027-01-02 17:17:14.892499'),
('01a2d767-e62c-74fc-aade-59f36e9c6c6f','2027-01-02 17:17:20.324368'),
('01a2d769-e864-7f51-b127-802a91dd0aa2','2027-01-02 17:19:31.950099'),
('01a2d76d-5381-7966-91ba-8ebed3f38081','2027-01-02 17:23:15.971421'),
('01a2d76d-e31f-7d7d-8aae-751b397ec18b','2027-01-02 17:23:52.737433'),
('01a2d76d-e4b7-76b5-aa03-783ba56d523d','2027-01-02 17:23:53.154353'),
('01a2e97e-d929-77c6-b9e4-96d4610f8ac3','2027-01-06 05:35:34.188109'),
('01a2e97e-d976-748b-9ddd-0b56b11bf759','2027-01-06 05:35:34.266253'),
('01a2e97e-d99b-76ac-80b5-3125cbe84d18','2027-01-06 05:35:34.302877');
DROP TABLE IF EXISTS `inbox`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`message_id`),
  KEY `ix_inbox_received_at` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `inbox` VALUES
('01a2d765-7b27-7f97-b098-36363df210ae','2027-01-02 17:15:11.318598'),
('01a2d767-3a30-7850-9c87-6ce61dc168bc','2027-01-02 17:16:36.857337'),
('01a2d767-3e12-72c1-b8fc-78af0461ac93','2027-01-02 17:16:37.389680'),
('01a2d767-5534-7f25-ae2d-674d0988d405','2027-01-02 17:16:43.876840'),
('01a2d767-62c7-7d96-97dd-074b4ff3c465','2027-01-02 17:16:46.818089'),
('01a2d767-6bd0-7887-ab7c-522631ac0e8e','2027-01-02 17:16:49.063602'),
('01a2d767-76bd-74fb-82e9-6f23c84644ce','2027-01-02 17:16:51.878673'),
('01a2d767-7871-7ca1-b72d-24d3c4f12f0e','2027-01-02 17:16:52.303694'),
('01a2d767-7a4d-7cfd-ae37-2963523ab9d8','2027-01-02 17:16:52.741895'),
('01a2d767-7c23-7e73-81b7-ea487b21da63','2027-01-02 17:16:53.285348'),
('01a2d767-7df6-7075-9dd8-edb3bbff57b9','2027-01-02 17:16:53.742563'),
('01a2d767-7f9f-70f1-bb29-b8b32f461824','2027-01-02 17:16:54.142655'),
('01a2d767-81f9-7a8f-8670-d4ad1c81885b','2027-01-02 17:16:54.725631'),
('01a2d767-831d-7ad4-8ac1-4958c6c423eb','2027-01-02 17:16:55.051380'),
('01a2d767-848c-7edd-93b8-92afafed263f','2027-01-02 17:16:55.394227'),
('01a2d767-85e6-7520-8056-d17e71573df0','2027-01-02 17:16:55.740963'),
('01a2d767-8885-7570-abfe-e4c90f159274','2027-01-02 17:16:56.411759'),
('01a2d767-8ce9-736f-8b1a-f2837a09eeea','2027-01-02 17:16:57.595615'),
('01a2d767-8f32-76c2-9c37-2845cf9dd456','2027-01-02 17:16:58.127758'),
('01a2d767-90bc-7216-98d7-1a1b833681ce','2027-01-02 17:16:58.554813'),
('01a2d767-9335-72ee-8585-6aebbe18a8ec','2027-01-02 17:16:59.163843'),
('01a2d767-9501-704d-bfee-e7b0c6817a1f','2027-01-02 17:16:59.620071'),
('01a2d767-96af-7812-8c3e-5d8c1e34cad7','2027-01-02 17:17:00.048323'),
('01a2d767-a196-7820-a87d-482b8b5d685b','2027-01-02 17:17:02.969292'),
('01a2d767-a1b9-7b48-9cc3-d79ef7a01af8','2027-01-02 17:17:02.991191'),
('01a2d767-a4f8-7e03-9169-3409230bd2d3','2027-01-02 17:17:03.704868'),
('01a2d767-a4f9-7141-814c-3b2ace3e253c','2027-01-02 17:17:03.734564'),
('01a2d767-a71f-768f-90db-0c1ced05f76b','2027-01-02 17:17:04.238294'),
('01a2d767-a714-74f6-96f1-5f83901efdc3','2027-01-02 17:17:04.246001'),
('01a2d767-defc-74f9-9a34-c9611b5465d8','2027-01-02 17:17:18.784741'),
('01a2d767-defc-77c5-8b46-a20407c41e1a','2027-01-02 17:17:19.172989'),
('01a2d767-defc-7e64-8b89-bd9ff5057258','2027-01-02 17:17:19.172989'),
('01a2d767-e6bf-7485-9c6c-7b20ef17f9a7','2027-01-02 17:17:20.726798'),
('01a2d767-ea36-7ca0-9349-adc218715580','2027-01-02 17:17:21.464178'),
('01a2d767-efb3-7905-8e7d-1448772893ee','2027-01-02 17:17:22.880248'),
('01a2d76d-6e05-7464-a9d9-0f0363944cc4','2027-01-02 17:23:23.526291'),
('01a2d76d-6e98-796d-962e-86cc2d793ca8','2027-01-02 17:23:24.955560'),
('01a2d76d-6e99-7d1c-a3a9-58f239720773','2027-01-02 17:23:24.955560'),
('01a2d76d-7db1-7ab4-a97f-05302e8ae9e6','2027-01-02 17:23:27.133719'),
('01a2d76d-7de9-72b3-8175-e4601410f031','2027-01-02 17:23:27.133719'),
('01a2d76d-7deb-750c-a032-9c5ea9674783','2027-01-02 17:23:27.133719'),
('01a2d76d-7deb-77e2-ab04-13017e26e238','2027-01-02 17:23:27.133719'),
('01a2d76d-8d7b-7b64-a0c9-2b522cbf3b70','2027-01-02 17:23:30.886258'),
('01a2d76d-8ff3-7b1b-b17c-a1e57baa549a','2027-01-02 17:23:31.509603'),
('01a2d76d-9108-7edc-aa81-2277bfec085b','2027-01-02 17:23:31.803119'),
('01a2d76d-96b6-71d2-81a6-af9ff2793eb9','2027-01-02 17:23:33.218610'),
('01a2d76d-97ae-7ad4-8876-fcea1b2465d4','2027-01-02 17:23:33.469301'),
('01a2d76d-9f93-75f6-920d-ff39de38fa7f','2027-01-02 17:23:35.734557'),
('01a2d76d-a32c-7553-b65a-b54a84e846ef','2027-01-02 17:23:36.587144'),
('01a2d76d-a331-7c6f-a7e8-e7247acfbc03','2027-01-02 17:23:36.594746'),
('01a2d76d-a794-7093-9307-369fe3a025a8','2027-01-02 17:23:37.568351'),
('01a2d76d-b694-76af-bbc2-c2aa02995cde','2027-01-02 17:23:41.405344'),
('01a2e97e-d59c-736d-a956-7fb26d59a812','2027-01-06 05:35:33.499288'),
('01a2e97e-d674-7712-b890-c3dea9f3f2b9','2027-01-06 05:35:33.687622'),
('01a2e97e-d6d2-7719-b76e-92bc124a7ef6','2027-01-06 05:35:33.687622'),
('01a2e97e-e184-7c06-81b7-19c4435713ce','2027-01-06 05:35:36.343669'),
('01a2e97f-db25-751d-b1ae-f51dae417fbb','2027-01-06 05:36:40.229908'),
('01a2e980-8324-7135-b529-df694a21ebe9','2027-01-06 05:37:23.357800');
DROP TABLE IF EXISTS `inbox_unacknowledged`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `inbox_unacknowledged` (
  `delivery_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `fingerprint` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `applied_at` datetime(6) NOT NULL,
  PRIMARY KEY (`delivery_id`),
  KEY `ix_inbox_unacknowledged_applied_at` (`applied_at`),
  KEY `ix_inbox_unacknowledged_fingerprint` (`fingerprint`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `outbox`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
) ENGINE=InnoDB AUTO_INCREMENT=22 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `product`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product` (
  `id` int(11) NOT NULL,
  `title` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `image` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `version` bigint(20) NOT NULL,
  `deleted_at` datetime(6) DEFAULT NULL,
  `changed_at` datetime(6) NOT NULL DEFAULT '0001-01-01 00:00:00.000000',
  `likes` int(11) NOT NULL DEFAULT 0,
  `category` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `description` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `price` decimal(15,4) DEFAULT NULL,
  `sku` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `contact_link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `featured` int(11) DEFAULT NULL,
  `gallery` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `sold_out` tinyint(1) NOT NULL DEFAULT 0,
  `published_at` datetime(6) DEFAULT NULL,
  `feed_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `former_price` decimal(15,4) DEFAULT NULL,
  `reserved` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  KEY `ix_product_deleted_at` (`deleted_at`),
  KEY `ix_product_changed_at` (`changed_at`),
  KEY `ix_product_likes` (`deleted_at`,`likes`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product` VALUES
(1,'Blue mug','https://shop.test/pictures/b871441465686f99a28744c0c7dcca13.webp',2,NULL,'2027-01-02 17:23:27.191750',4,'Ceramics',NULL,NULL,6.0000,'SKU-1',NULL,NULL,'[\"https://shop.test/pictures/eebbcf38b338563a698ae5a1cc25bf6a.webp\"]',0,'2027-01-02 17:16:43.994147',NULL,7.5000,0),
(2,'Tall vase','https://shop.test/pictures/a82cc737abe70ad39c818d0e89310dc7.webp',2,NULL,'2027-01-02 17:23:27.191750',1,'Vases',NULL,NULL,11.6000,'SKU-2',NULL,1,NULL,0,'2027-01-02 17:16:46.853696',NULL,14.5000,0),
(3,'Müsli bowl','https://shop.test/pictures/d50f0eb7de0edc531ccf182a291b21e8.webp',3,NULL,'2027-01-02 17:23:30.904359',0,'Ceramics','Blue glaze.\nGoes with our mugs, no. 3.',NULL,21.5000,'SKU-3',NULL,NULL,NULL,0,'2027-01-02 17:16:49.128851',NULL,NULL,0),
(4,'Salt & pepper','https://shop.test/pictures/991052e1d691a00eaad79721e5c883ac.webp',2,NULL,'2027-01-02 17:23:31.518384',1,'Kitchen',NULL,NULL,28.5000,'SKU-4',NULL,NULL,NULL,0,'2027-01-02 17:16:51.942819',NULL,NULL,1),
(5,'Two mugs','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:52.354220',1,'Ceramics',NULL,NULL,35.5000,'SKU-5',NULL,NULL,NULL,0,'2027-01-02 17:16:52.354220',NULL,NULL,0),
(6,'茶碗 🍵','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:52.772764',0,'Tea','Blue glaze.\nGoes with our mugs, no. 6.',NULL,42.5000,'SKU-6',NULL,NULL,NULL,0,'2027-01-02 17:16:52.772764',NULL,NULL,0),
(7,'Potter\'s stool','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:53.315356',0,'Potter\'s tools',NULL,NULL,49.5000,'SKU-7',NULL,NULL,NULL,0,'2027-01-02 17:16:53.315356',NULL,NULL,0),
(8,'Potter’s apron','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:53.777502',0,'Potter’s tools',NULL,NULL,56.5000,'SKU-8',NULL,NULL,NULL,0,'2027-01-02 17:16:53.777502',NULL,NULL,0),
(9,'Small vase','/pictures/no-picture.svg',3,NULL,'2027-01-02 17:23:24.408815',0,'Vases','Blue glaze.\nGoes with our mugs, no. 9.',NULL,63.5000,'SKU-9',NULL,NULL,NULL,0,'2027-01-02 17:16:54.163817',NULL,NULL,0),
(10,'Jug','/pictures/no-picture.svg',3,NULL,'2027-01-02 17:23:24.980667',0,NULL,NULL,NULL,70.5000,'SKU-10',NULL,NULL,NULL,0,'2027-01-02 17:16:54.739389',NULL,NULL,0),
(11,'Plate','/pictures/no-picture.svg',3,NULL,'2027-01-02 17:23:24.980667',0,'Ceramics',NULL,NULL,77.5000,'SKU-11',NULL,NULL,NULL,0,'2027-01-02 17:16:55.061892',NULL,NULL,0),
(12,'Teapot','/pictures/no-picture.svg',2,NULL,'2027-01-06 05:36:40.210387',1,'Vases','Blue glaze.\nGoes with our mugs, no. 12.',NULL,70.0000,'SKU-12',NULL,NULL,NULL,0,'2027-01-02 17:16:55.411277',NULL,84.5000,1),
(13,'Lamp','/pictures/no-picture.svg',5,NULL,'2027-01-02 17:23:33.489978',0,'Ceramics',NULL,NULL,73.2000,'SKU-13',NULL,NULL,NULL,0,'2027-01-02 17:16:55.790147',NULL,91.5000,1),
(14,'Tile','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:56.437234',0,'Kitchen',NULL,NULL,NULL,'SKU-14',NULL,NULL,NULL,0,'2027-01-02 17:16:56.437234',NULL,NULL,0),
(16,'Old cup','/pictures/no-picture.svg',2,'2027-01-02 17:17:20.735178','2027-01-02 17:17:20.735178',1,'Tea',NULL,NULL,112.5000,'SKU-16',NULL,NULL,NULL,0,'2027-01-02 17:16:57.642546',NULL,NULL,0),
(17,'Sold jar','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:58.170506',0,'Potter\'s tools',NULL,NULL,119.5000,'SKU-17',NULL,2,NULL,1,'2027-01-02 17:16:58.170506',NULL,NULL,0),
(18,'Returned dish','/pictures/no-picture.svg',3,NULL,'2027-01-02 17:17:22.904512',0,'Potter’s tools','Blue glaze.\nGoes with our mugs, no. 18.',NULL,126.5000,'SKU-18',NULL,NULL,NULL,0,'2027-01-02 17:16:58.602873',NULL,NULL,0),
(19,'Spoon','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:59.205832',1,'Vases',NULL,NULL,133.5000,'SKU-19',NULL,NULL,NULL,0,'2027-01-02 17:16:59.205832',NULL,NULL,0),
(20,'Salt and pepper mill','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:16:59.640539',0,NULL,NULL,NULL,140.5000,'SKU-20',NULL,NULL,NULL,0,'2027-01-02 17:16:59.640539',NULL,NULL,0),
(21,'Old client kettle','/pictures/teapot.svg',1,NULL,'2027-01-02 17:17:00.065609',0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,'2027-01-02 17:17:00.065609',NULL,NULL,0),
(24,'Keyed bowl','/pictures/no-picture.svg',1,NULL,'2027-01-02 17:23:37.601909',0,NULL,NULL,NULL,12.0000,NULL,NULL,NULL,NULL,0,'2027-01-02 17:23:37.601909','0084cd37-e3a7-4794-b085-6933fdae80f2',NULL,0),
(25,'Later shown','/pictures/no-picture.svg',2,NULL,'2027-01-02 17:23:41.416590',0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,'2027-01-02 17:23:41.416590','f2e5e6f6-3ccb-44fd-afff-b0b31e8a7635',NULL,0),
(26,'Teak tray','http://localhost:15000/pictures/a42439ea757b4713ee28e906ce0e5649.webp',2,NULL,'2027-01-06 05:35:33.692154',0,NULL,NULL,NULL,40.0000,NULL,NULL,NULL,NULL,0,'2027-01-06 05:35:33.574279','87722df8-ad31-4953-a025-23f908efc8fb',NULL,0),
(27,'Advent wreath','/pictures/no-picture.svg',2,'2027-01-06 05:35:36.346514','2027-01-06 05:35:36.346514',3,NULL,NULL,NULL,25.0000,NULL,NULL,NULL,NULL,0,'2027-01-06 05:35:33.692154','f56cdbbb-a0c2-407d-868f-824d158c5a90',NULL,0);
DROP TABLE IF EXISTS `product_changes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_changes` (
  `slot` int(11) NOT NULL,
  `changes` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_changes` VALUES
(1,6),
(3,12),
(9,1),
(14,25),
(27,8),
(32,5418175);
DROP TABLE IF EXISTS `product_user`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_user` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `user_id` int(11) DEFAULT NULL,
  `product_id` int(11) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `visitor_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_user_user_product` (`user_id`,`product_id`),
  UNIQUE KEY `ux_product_user_visitor_product` (`visitor_id`,`product_id`),
  KEY `ix_product_user_product` (`product_id`)
) ENGINE=InnoDB AUTO_INCREMENT=18 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_user` VALUES
(1,NULL,1,'01a2d767-a9ba-72c8-bb42-2a2fee464edf','0f667b53-4044-b6dd-9d42-8d78b027fb07'),
(2,NULL,2,'01a2d767-b135-7bf6-8093-85c00fa0b565','0f667b53-4044-b6dd-9d42-8d78b027fb07'),
(3,NULL,16,'01a2d767-b386-732c-ae01-0837382d874c','0f667b53-4044-b6dd-9d42-8d78b027fb07'),
(4,NULL,19,'01a2d767-b529-771f-b53a-0312dcddf5d8','0f667b53-4044-b6dd-9d42-8d78b027fb07'),
(5,NULL,1,'01a2d767-b744-7f57-a3f4-352a40bd1fe7','e1ffea34-51f9-403d-876a-d99da1fb218f'),
(7,NULL,1,'01a2d767-ba9a-756e-bf36-838bc7c35e57','952506de-3348-96b8-7d61-65f9db182d3d'),
(9,NULL,1,'01a2d767-c3ea-7ff9-83c0-79595e03edbd','0e96ece0-5d2b-f676-b212-df461a2dec6a'),
(10,NULL,4,'01a2d767-c594-7425-8bf3-c743291149d5','0e96ece0-5d2b-f676-b212-df461a2dec6a'),
(11,1,5,'01a2d767-ca31-7f51-9ec7-eb646552a67b',NULL),
(14,NULL,12,'01a2d76d-e31c-7ca3-9daa-9925464a8db4','0f667b53-4044-b6dd-9d42-8d78b027fb07'),
(15,NULL,27,'01a2e97e-d91e-7c17-a872-b03b147ba6f7','cd4e78ff-2476-5bad-6a83-9dadfc7e9665'),
(16,NULL,27,'01a2e97e-d975-7737-933c-704c1db00f4b','6a982e53-685c-2c56-f7dc-bea2bfc9a991'),
(17,NULL,27,'01a2e97e-d99b-7941-afe9-89d2d9952301','78a001c1-14aa-726c-0de9-31d1d88c26cf');
DROP TABLE IF EXISTS `protection_keys`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `protection_keys` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `xml` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
DROP TABLE IF EXISTS `removed_likes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `removed_likes` (
  `id` bigint(20) NOT NULL,
  `product_id` int(11) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `removal_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `removed_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_removed_likes_product` (`product_id`),
  KEY `ix_removed_likes_removed_at` (`removed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `removed_likes` VALUES
(6,3,'01a2d767-b905-7abf-9f73-e7ecdd9b7c34','01a2d76d-e532-787c-a68a-fa18c52ef660','2027-01-02 17:23:53.135540'),
(8,2,'01a2d767-bc13-7e27-a44f-479b8b4de0d2','01a2d767-bf4b-700f-861d-f7ba2c643305','2027-01-02 17:17:10.088257');
DROP TABLE IF EXISTS `shop`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `shop` (
  `id` int(11) NOT NULL,
  `version` bigint(20) NOT NULL,
  `identity` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `default_link` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `hides_name` tinyint(1) NOT NULL DEFAULT 0,
  `renames` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `renames_version` bigint(20) NOT NULL DEFAULT 0,
  `tile_shape` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `counts_visits` tinyint(1) NOT NULL DEFAULT 0,
  `price_note` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `settings` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `shop` VALUES
(1,5,'{\"name\":\"Clay \\u0026 Company\",\"currency\":\"EUR\",\"tagline\":\"Pots by hand\",\"logo\":{\"picture\":\"e41a52b105e735138847c873ae7804ad\",\"width\":900,\"height\":700},\"accent\":null,\"linkText\":null,\"footerLinks\":[],\"hidesName\":false,\"tileShape\":null,\"defaultLink\":null,\"countsVisits\":false,\"priceNote\":null,\"language\":null,\"country\":null,\"announcement\":null,\"openingPicture\":null,\"openingText\":null,\"categoryOrder\":[],\"pageOrder\":[],\"wholePhotos\":false,\"singlePieces\":false,\"timeZone\":null,\"alwaysLight\":false}','mailto:owner@shop.test',0,NULL,0,'square',1,'incl. VAT','{\"language\":\"nl\",\"country\":\"IE\",\"announcement\":\"Market on Sunday\",\"openingText\":\"Welcome.\",\"wholePhotos\":true,\"singlePieces\":true,\"timeZone\":\"Europe/Amsterdam\"}');
DROP TABLE IF EXISTS `stuck_messages`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `stuck_messages` (
  `queue` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `since` datetime(6) NOT NULL,
  `seen_at` datetime(6) NOT NULL,
  `product_id` int(11) NOT NULL,
  `reason` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`queue`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `text_pages`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `text_pages` (
  `id` int(11) NOT NULL,
  `version` bigint(20) NOT NULL,
  `slug` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `title` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `text` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `former_slugs` varchar(610) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `is_footer_only` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `text_pages` VALUES
(1,3,'delivery','Delivery','We ship **weekly**.\n\n- Ireland\n- EU','shipping',0),
(2,4,'about','About','Since 1998, in Cork.',NULL,0),
(3,0,NULL,NULL,NULL,NULL,0),
(4,0,NULL,NULL,NULL,NULL,0),
(5,0,NULL,NULL,NULL,NULL,0),
(6,0,NULL,NULL,NULL,NULL,0),
(7,0,NULL,NULL,NULL,NULL,0),
(8,0,NULL,NULL,NULL,NULL,0),
(9,0,NULL,NULL,NULL,NULL,0),
(10,0,NULL,NULL,NULL,NULL,0),
(11,0,NULL,NULL,NULL,NULL,0),
(12,0,NULL,NULL,NULL,NULL,0),
(13,0,NULL,NULL,NULL,NULL,0),
(14,0,NULL,NULL,NULL,NULL,0),
(15,0,NULL,NULL,NULL,NULL,0),
(16,0,NULL,NULL,NULL,NULL,0),
(17,0,NULL,NULL,NULL,NULL,0),
(18,0,NULL,NULL,NULL,NULL,0),
(19,0,NULL,NULL,NULL,NULL,0),
(20,0,NULL,NULL,NULL,NULL,0);
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;

