-- admindb as written by commit de9c23d7 on MariaDB 10.11, after an upgrade from fdd1c5fa, without the rows of data-protection keys and sessions.
-- The test values of the dumps of fdd1c5f apply. The shop has a time zone. Product 26 has a replaced photo, and 27 is hidden with three likes.
-- The role 'Role editors' was given products.view and groups.change with SQL.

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
('20261220111520_TitleSearch','9.0.23'),
('20261225084218_LinkConditions','9.0.23'),
('20261225091005_PictureFileNames','9.0.23'),
('20261225091819_UploadParts','9.0.23'),
('20261225114226_InitialPasswordAndAuditCodes','9.0.23'),
('20261225115421_ProductDetails','9.0.23'),
('20261225115936_Shop','9.0.23'),
('20261225120855_ChangeFeed','9.0.23'),
('20261226110734_SecondFactor','9.0.23'),
('20261226181526_ImportHandles','9.0.23'),
('20261226185923_Galleries','9.0.23'),
('20261226191710_TextPages','9.0.23'),
('20261226204942_Insights','9.0.23'),
('20261228034800_OtherMembers','9.0.23'),
('20261228233814_FormerSlugs','9.0.23'),
('20261229032900_ArrivalsAndPriceNote','9.0.23'),
('20261231030822_CountSimilarSearches','9.0.23'),
('20261231171033_ShopFront','9.0.23'),
('20261231173620_WebhooksAndCampaigns','9.0.23'),
('20270101074552_ActionsAndEarlierPages','9.0.23'),
('20270101145701_WebhookAnswersAndSkips','9.0.23'),
('20270101151623_FormerPriceAndReserved','9.0.23'),
('20270102190741_Consistency','9.0.23'),
('20270102193235_StuckMessages','9.0.23'),
('20270103022250_PriceBeforeSale','9.0.23');
DROP TABLE IF EXISTS `account_links`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `account_links` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `hash` binary(32) NOT NULL,
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `user_id` int(11) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  `account_hash` binary(32) DEFAULT NULL,
  `environment` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_account_links_hash` (`hash`),
  KEY `IX_account_links_user_id` (`user_id`),
  KEY `ix_account_links_expires_at` (`expires_at`),
  CONSTRAINT `fk_account_links_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `account_links` VALUES
(2,0x2DBC527593C16255C7E36922D7EBD26F47E6C5EF83BC8623400561A6C082C409,'SignIn',1,'2027-01-13 05:35:18.608763',0x1B9356B70E43506CF71D29F786A33A19CAA0E88F0BBD1C3CBD0C8C53EA7789D8,'Production');
DROP TABLE IF EXISTS `api_tokens`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `api_tokens` VALUES
(1,'write','ppt_U4VQn_',0x058F9AE49C0CF52A09ED1BBCFF271C355FB1D12C320543497AC347480F62C050,'products:write',1,'2027-01-02 17:16:28.509110',NULL,'2027-01-06 05:35:32.698117',NULL),
(2,'read','ppt_KJWA7B',0x5B674180D94BB36D223CCD3390092EFFC57B0CA8DF09B557C0309E231C63FFDC,'products:read',1,'2027-01-02 17:16:29.777034',NULL,'2027-01-02 17:22:59.200970',NULL);
DROP TABLE IF EXISTS `arrivals`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `arrivals` (
  `day` date NOT NULL,
  `source` varchar(253) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `is_sample` tinyint(1) NOT NULL,
  `arrivals` bigint(20) NOT NULL,
  PRIMARY KEY (`day`,`source`,`is_sample`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `arrivals` VALUES
('2027-01-02','',0,2),
('2027-01-02','*',0,0),
('2027-01-02','example.com',0,1);
DROP TABLE IF EXISTS `audit_log`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `audit_log` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `at` datetime(6) NOT NULL,
  `kind` varchar(30) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `subject` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `details` varchar(2000) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `coded_details` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `coded_subject` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_audit_log_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=38 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `audit_log` VALUES
(1,'2027-01-02 17:15:36.501554','UserAdded','command line: productplatform','','user admin','superuser','{\"code\":\"superuser\",\"arguments\":[]}','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(2,'2027-01-02 17:15:38.418330','UserChanged','command line: productplatform','','user admin','link for a new password created','{\"code\":\"password-link-created\",\"arguments\":[]}','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(3,'2027-01-02 17:16:00.599784','PasswordChanged','admin','192.0.2.11','user admin','with a link','{\"code\":\"with-link\",\"arguments\":[]}','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(4,'2027-01-02 17:16:02.514451','SignedIn','admin','192.0.2.11','user admin','','\"\"','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(5,'2027-01-02 17:16:28.889142','TokenAdded','admin','192.0.2.11','token write','products:write','\"products:write\"','{\"code\":\"token\",\"arguments\":[\"write\"]}'),
(6,'2027-01-02 17:16:29.791772','TokenAdded','admin','192.0.2.11','token read','products:read','\"products:read\"','{\"code\":\"token\",\"arguments\":[\"read\"]}'),
(7,'2027-01-02 17:16:36.053750','SettingsChanged','admin','192.0.2.11','shop','Clay & Co (EUR), was ProductPlatform (USD)','{\"code\":\"list\",\"arguments\":[\"Clay \\u0026 Co (EUR)\",{\"code\":\"was\",\"arguments\":[\"ProductPlatform (USD)\"]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(8,'2027-01-02 17:16:37.258527','SettingsChanged','admin','192.0.2.11','shop','Clay & Co (EUR)','{\"code\":\"list\",\"arguments\":[\"Clay \\u0026 Co (EUR)\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(9,'2027-01-02 17:17:01.172368','SettingsChanged','admin','192.0.2.11','shop','webhook 127.0.0.1:9900 added','{\"code\":\"webhook-added\",\"arguments\":[\"127.0.0.1:9900\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(10,'2027-01-02 17:17:02.536163','SettingsChanged','admin','192.0.2.11','shop','page Shipping added','{\"code\":\"page-added\",\"arguments\":[\"Shipping\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(11,'2027-01-02 17:17:03.572750','SettingsChanged','admin','192.0.2.11','shop','page About added','{\"code\":\"page-added\",\"arguments\":[\"About\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(12,'2027-01-02 17:17:04.146467','SettingsChanged','admin','192.0.2.11','shop','page Delivery changed','{\"code\":\"page-changed\",\"arguments\":[\"Delivery\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(13,'2027-01-02 17:17:26.488123','UserAdded','admin','192.0.2.11','user editor1','as Editor','{\"code\":\"as-role\",\"arguments\":[{\"code\":\"role\",\"arguments\":[\"Editor\"]}]}','{\"code\":\"user\",\"arguments\":[\"editor1\"]}'),
(14,'2027-01-02 17:19:26.131853','Exported','admin','192.0.2.11','products','csv?format=csv','\"csv?format=csv\"','{\"code\":\"products\",\"arguments\":[]}'),
(15,'2027-01-02 17:19:26.515650','Exported','admin','192.0.2.11','products','json?format=json','\"json?format=json\"','{\"code\":\"products\",\"arguments\":[]}'),
(16,'2027-01-02 17:19:26.684296','Exported','admin','192.0.2.11','products','csv?format=csv&columns=all','\"csv?format=csv\\u0026columns=all\"','{\"code\":\"products\",\"arguments\":[]}'),
(17,'2027-01-02 17:19:26.832676','Exported','admin','192.0.2.11','changes','csv','\"csv\"','{\"code\":\"changes\",\"arguments\":[]}'),
(18,'2027-01-02 17:19:27.556962','Exported','admin','192.0.2.11','insights','csv','\"csv\"','{\"code\":\"insights\",\"arguments\":[]}'),
(19,'2027-01-02 17:22:59.810912','Exported','admin','192.0.2.11','products','csv?format=csv','\"csv?format=csv\"','{\"code\":\"products\",\"arguments\":[]}'),
(20,'2027-01-02 17:23:00.251894','Exported','admin','192.0.2.11','products','json?format=json','\"json?format=json\"','{\"code\":\"products\",\"arguments\":[]}'),
(21,'2027-01-02 17:23:00.376515','Exported','admin','192.0.2.11','products','csv?format=csv&columns=all','\"csv?format=csv\\u0026columns=all\"','{\"code\":\"products\",\"arguments\":[]}'),
(22,'2027-01-02 17:23:00.438443','Exported','admin','192.0.2.11','changes','csv','\"csv\"','{\"code\":\"changes\",\"arguments\":[]}'),
(23,'2027-01-02 17:23:01.252508','Exported','admin','192.0.2.11','insights','csv','\"csv\"','{\"code\":\"insights\",\"arguments\":[]}'),
(24,'2027-01-02 17:23:25.144481','SettingsChanged','admin','192.0.2.11','shop','webhook 127.0.0.1:9900 added','{\"code\":\"webhook-added\",\"arguments\":[\"127.0.0.1:9900\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(25,'2027-01-02 17:23:35.427044','SettingsChanged','admin','192.0.2.11','shop','name: Clay & Co → Clay & Company','{\"code\":\"labeled\",\"arguments\":[{\"code\":\"setting\",\"arguments\":[\"name\"]},{\"code\":\"replaced\",\"arguments\":[\"Clay \\u0026 Co\",\"Clay \\u0026 Company\"]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(26,'2027-01-02 17:23:35.427319','SettingsChanged','admin','192.0.2.11','shop','language: en → nl','{\"code\":\"labeled\",\"arguments\":[{\"code\":\"setting\",\"arguments\":[\"language\"]},{\"code\":\"replaced\",\"arguments\":[\"en\",\"nl\"]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(27,'2027-01-02 17:23:35.427983','SettingsChanged','admin','192.0.2.11','shop','wholePhotos: turned off → turned on','{\"code\":\"labeled\",\"arguments\":[{\"code\":\"setting\",\"arguments\":[\"wholePhotos\"]},{\"code\":\"replaced\",\"arguments\":[{\"code\":\"off\",\"arguments\":[]},{\"code\":\"on\",\"arguments\":[]}]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(28,'2027-01-02 17:23:35.428210','SettingsChanged','admin','192.0.2.11','shop','singlePieces: turned off → turned on','{\"code\":\"labeled\",\"arguments\":[{\"code\":\"setting\",\"arguments\":[\"singlePieces\"]},{\"code\":\"replaced\",\"arguments\":[{\"code\":\"off\",\"arguments\":[]},{\"code\":\"on\",\"arguments\":[]}]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(29,'2027-01-02 17:23:36.258227','SettingsChanged','admin','192.0.2.11','shop','page About changed','{\"code\":\"list\",\"arguments\":[{\"code\":\"page-changed\",\"arguments\":[\"About\"]}]}','{\"code\":\"shop\",\"arguments\":[]}'),
(30,'2027-01-02 17:23:41.560647','SettingsChanged','admin','192.0.2.11','shop','event product.updated #1 of webhook 127.0.0.1:9900 skipped','{\"code\":\"webhook-skipped\",\"arguments\":[\"127.0.0.1:9900\",\"product.updated #1\"]}','{\"code\":\"shop\",\"arguments\":[]}'),
(31,'2027-01-06 05:35:18.512357','UserChanged','command line: root','','user admin','sign-in link created','{\"code\":\"sign-in-link-created\",\"arguments\":[]}','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(32,'2027-01-06 05:35:31.518004','SignedIn','admin','127.0.0.1','user admin','','\"\"','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(33,'2027-01-06 05:35:36.595211','GroupAdded','admin','127.0.0.1','group Role editors','','{\"code\":\"list\",\"arguments\":[]}','{\"code\":\"group\",\"arguments\":[{\"code\":\"role\",\"arguments\":[\"Role editors\"]}]}'),
(34,'2027-01-06 05:35:49.866009','SignedIn','admin','127.0.0.1','user admin','','\"\"','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(35,'2027-01-06 05:35:50.208431','GroupAdded','admin','127.0.0.1','group Role keepers of 1.4','products.view, groups.change','{\"code\":\"list\",\"arguments\":[{\"code\":\"permission\",\"arguments\":[\"products.view\"]},{\"code\":\"permission\",\"arguments\":[\"groups.change\"]}]}','{\"code\":\"group\",\"arguments\":[{\"code\":\"role\",\"arguments\":[\"Role keepers of 1.4\"]}]}'),
(36,'2027-01-06 05:37:22.096214','SignedIn','admin','127.0.0.1','user admin','','\"\"','{\"code\":\"user\",\"arguments\":[\"admin\"]}'),
(37,'2027-01-06 05:37:23.220640','SettingsChanged','admin','127.0.0.1','shop','timeZone: not set → Europe/Amsterdam','{\"code\":\"labeled\",\"arguments\":[{\"code\":\"setting\",\"arguments\":[\"timeZone\"]},{\"code\":\"replaced\",\"arguments\":[{\"code\":\"not-set\",\"arguments\":[]},\"Europe/Amsterdam\"]}]}','{\"code\":\"shop\",\"arguments\":[]}');
DROP TABLE IF EXISTS `campaigns`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `campaigns` (
  `day` date NOT NULL,
  `text_key` bigint(20) NOT NULL,
  `text` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `arrivals` bigint(20) NOT NULL,
  PRIMARY KEY (`day`,`text_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `campaigns` VALUES
('2027-01-02',2784148354111619426,'ig',1),
('2027-01-02',3863756908247454576,'market-flyer',1);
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
('01a2d765-7637-727e-a9d2-7cf969df54cb','2027-01-02 17:14:40.631959'),
('01a2d766-4f11-7194-8104-bb7ff39b106d','2027-01-02 17:15:36.188658'),
('01a2d766-57aa-77e5-af6f-29ddf30b7650','2027-01-02 17:15:38.307580'),
('01a2d766-a882-7bf8-b0b1-608a40905b34','2027-01-02 17:15:59.039359'),
('01a2d766-b554-756f-80c5-ef0779426624','2027-01-02 17:16:02.291915'),
('01a2d767-1e38-7cdb-9fd2-6297511bf825','2027-01-02 17:16:29.153892'),
('01a2d767-20e0-702a-9c55-3ca34d53a76e','2027-01-02 17:16:29.821404'),
('01a2d767-37a1-78a6-b8bd-f1d00a449628','2027-01-02 17:16:35.619388'),
('01a2d767-3dc1-7284-ada9-373483f592bc','2027-01-02 17:16:37.198032'),
('01a2d767-536f-7fca-92c9-8cee5454bbf7','2027-01-02 17:16:42.757102'),
('01a2d767-62a5-7bd3-a28e-2cb16a9fe92c','2027-01-02 17:16:46.642688'),
('01a2d767-6bba-741f-ae2b-81bfcc423f19','2027-01-02 17:16:48.965335'),
('01a2d767-769c-77f9-aec4-a4ae0f7aca0b','2027-01-02 17:16:51.757839'),
('01a2d767-785e-7d49-9ddf-8c5b91190487','2027-01-02 17:16:52.201519'),
('01a2d767-7a36-7196-ae8b-aafc332a8e36','2027-01-02 17:16:52.673505'),
('01a2d767-7c0c-743e-bfcc-5de40f7f4884','2027-01-02 17:16:53.140425'),
('01a2d767-7dd8-7fc1-a52e-d6ab8bf859e9','2027-01-02 17:16:53.612629'),
('01a2d767-7f87-7c2a-86e1-8f1796d4aba8','2027-01-02 17:16:54.037464'),
('01a2d767-81e6-70d6-8b93-128b842d61a4','2027-01-02 17:16:54.638959'),
('01a2d767-830b-7e16-924c-6c5d3820abd0','2027-01-02 17:16:54.932998'),
('01a2d767-8477-711d-9e56-14224d0e4733','2027-01-02 17:16:55.298962'),
('01a2d767-85d7-7fab-af2d-29939dfa185f','2027-01-02 17:16:55.644675'),
('01a2d767-8878-7797-8433-cef2c093edee','2027-01-02 17:16:56.315815'),
('01a2d767-8a70-7a21-bcac-8206d81a6bc2','2027-01-02 17:16:56.834263'),
('01a2d767-8cd7-7dac-960e-561b834d4dd4','2027-01-02 17:16:57.437277'),
('01a2d767-8f25-71a4-a903-3964ab80c315','2027-01-02 17:16:58.027440'),
('01a2d767-90b1-7da4-aefe-1d1b04350f8a','2027-01-02 17:16:58.422018'),
('01a2d767-931d-7289-902a-0fdc03d4ce89','2027-01-02 17:16:59.050247'),
('01a2d767-94f7-78c1-ab31-02df4140c9e4','2027-01-02 17:16:59.513830'),
('01a2d767-9685-7bae-bfd8-0d967de6438a','2027-01-02 17:16:59.922567'),
('01a2d767-97ed-7d4f-a2d2-17eb0bba758e','2027-01-02 17:17:00.283893'),
('01a2d767-99f6-7bdd-834f-df482df91848','2027-01-02 17:17:00.807056'),
('01a2d767-9f7a-7eec-ada4-57d9fa13a9d4','2027-01-02 17:17:02.223576'),
('01a2d767-a49a-7c79-be64-db97eadf478d','2027-01-02 17:17:03.523362'),
('01a2d767-a6f9-7be7-b8d4-5cc5d71b533e','2027-01-02 17:17:04.127404'),
('01a2d767-bac6-76be-a251-f35bcaf9c324','2027-01-02 17:17:09.200440'),
('01a2d767-c6a8-72f7-9c0b-5fe28f3ee00f','2027-01-02 17:17:12.247289'),
('01a2d767-cb06-75be-921e-dfba8805b9d0','2027-01-02 17:17:13.376705'),
('01a2d767-ce11-7f80-9899-eaa89cecbe51','2027-01-02 17:17:14.136369'),
('01a2d767-dca2-7bfa-8da1-e08ba007a9af','2027-01-02 17:17:17.868828'),
('01a2d767-dd51-7dc0-9d1a-6268be37be5d','2027-01-02 17:17:18.047789'),
('01a2d767-e2bf-73e1-b8ee-26d400b4f7fe','2027-01-02 17:17:19.489985'),
('01a2d767-e591-7f9e-b5f1-5be64a6cab1b','2027-01-02 17:17:20.161343'),
('01a2d767-e666-7f50-99c3-6c8340dfdbf6','2027-01-02 17:17:20.372105'),
('01a2d767-ea0b-7e20-9990-f983b84a82d7','2027-01-02 17:17:21.324065'),
('01a2d767-eb92-714d-8238-9a340f57b376','2027-01-02 17:17:21.699758'),
('01a2d767-ec63-7da9-8155-804de68bee2b','2027-01-02 17:17:21.904772'),
('01a2d767-ed2a-7ea7-b532-3a94238e9608','2027-01-02 17:17:22.119199'),
('01a2d767-f38f-715f-a161-2cb8d7f88a11','2027-01-02 17:17:23.740732'),
('01a2d767-f4b7-7e02-b71f-6415a192af78','2027-01-02 17:17:24.029409'),
('01a2d767-fcf8-76fa-92ff-ae58f10dea01','2027-01-02 17:17:26.138307'),
('01a2d768-0446-7f6f-80c7-2003870b5f8b','2027-01-02 17:17:28.025500'),
('01a2d768-0bb9-77d5-a086-ff12967c60ec','2027-01-02 17:17:29.923407'),
('01a2d769-d1ba-7577-ba83-1bd21dce57d2','2027-01-02 17:19:26.161549'),
('01a2d769-d33c-7318-b7b5-85c8f4db1879','2027-01-02 17:19:26.548893'),
('01a2d769-d3dc-7188-b53a-02f47cf1afdb','2027-01-02 17:19:26.697113'),
('01a2d769-d471-702f-93b6-aff4c13f5184','2027-01-02 17:19:26.849610'),
('01a2d769-d745-7698-92f6-f855a602212c','2027-01-02 17:19:27.568134'),
('01a2d76b-984f-7559-97e2-543e8c579a6a','2027-01-02 17:21:22.518626'),
('01a2d76b-e976-7dd2-a404-5fca0aef6569','2027-01-02 17:21:43.323386'),
('01a2d76d-14eb-7baf-b7b0-6dc2074496f7','2027-01-02 17:22:59.949095'),
('01a2d76d-161f-7bf2-a576-d67d7517f251','2027-01-02 17:23:00.256903'),
('01a2d76d-1699-7fde-a681-3c1f993689c2','2027-01-02 17:23:00.385064'),
('01a2d76d-16d6-76eb-95d8-d3c67599e3f9','2027-01-02 17:23:00.440928'),
('01a2d76d-1a04-7d68-9c06-8d6b52071d16','2027-01-02 17:23:01.259573'),
('01a2d76d-6bdb-7dd6-994f-083e7f4acbe3','2027-01-02 17:23:22.214730'),
('01a2d76d-7205-7244-b748-603576aba1de','2027-01-02 17:23:23.803911'),
('01a2d76d-7621-77ab-9df4-20359e241c2f','2027-01-02 17:23:24.842704'),
('01a2d76d-76e6-7805-ac6e-29aa46932ea9','2027-01-02 17:23:25.042238'),
('01a2d76d-79d1-7753-a5a4-c999a99ca3a2','2027-01-02 17:23:25.782562'),
('01a2d76d-7a12-7420-bc4b-2f1458e1568d','2027-01-02 17:23:25.844606'),
('01a2d76d-7d21-7083-b46e-47ddb0689920','2027-01-02 17:23:26.628324'),
('01a2d76d-80bb-7778-8488-d1fdf7d83ebb','2027-01-02 17:23:27.566379'),
('01a2d76d-822c-7728-86e1-7e4226ef13aa','2027-01-02 17:23:27.934746'),
('01a2d76d-822d-7da2-9c00-c7f952350b72','2027-01-02 17:23:27.973393'),
('01a2d76d-83ff-7936-9d8c-e25f372bbee0','2027-01-02 17:23:28.389105'),
('01a2d76d-8416-7a72-ae25-1d2703d34bb6','2027-01-02 17:23:28.410861'),
('01a2d76d-8aa5-7950-a62b-bf0ecaf90cc1','2027-01-02 17:23:30.097060'),
('01a2d76d-8d64-7cc9-bf3b-1e19648d6115','2027-01-02 17:23:30.793974'),
('01a2d76d-8e4d-7f19-bda6-2e30b8c8f370','2027-01-02 17:23:31.031965'),
('01a2d76d-8eb5-7581-ad49-1c3969ad5518','2027-01-02 17:23:31.129513'),
('01a2d76d-8f84-7797-8986-0b2c023db472','2027-01-02 17:23:31.344552'),
('01a2d76d-90f9-7896-a83a-6ff897e7e421','2027-01-02 17:23:31.714395'),
('01a2d76d-9239-73fe-9b76-e56f67e67f73','2027-01-02 17:23:32.029028'),
('01a2d76d-9288-7ac8-8770-0acc726895b6','2027-01-02 17:23:32.105721'),
('01a2d76d-9678-7843-bb37-7e0b47fb0163','2027-01-02 17:23:33.116869'),
('01a2d76d-96a3-7060-91d0-34e1ab2157f6','2027-01-02 17:23:33.163425'),
('01a2d76d-97a2-752a-9b78-cab174ac68e5','2027-01-02 17:23:33.413229'),
('01a2d76d-9977-7ad1-9114-a26ab112901c','2027-01-02 17:23:33.880768'),
('01a2d76d-9a53-776a-813a-7903d225a008','2027-01-02 17:23:34.111373'),
('01a2d76d-9abb-73ab-b696-07618283c734','2027-01-02 17:23:34.210926'),
('01a2d76d-9ee3-71dd-96e3-aafc1dda1f1e','2027-01-02 17:23:35.277229'),
('01a2d76d-a226-7aa2-854e-77cea17c9d33','2027-01-02 17:23:36.110836'),
('01a2d76d-a78e-7332-b336-7885e2382e49','2027-01-02 17:23:37.487266'),
('01a2d76d-a88f-7ab5-9802-1d34724f00c0','2027-01-02 17:23:37.761991'),
('01a2d76d-a947-78ce-a938-a69446bfb206','2027-01-02 17:23:37.929386'),
('01a2d76d-a9eb-7dce-8a88-f2de0b27ea36','2027-01-02 17:23:38.094829'),
('01a2d76d-aa63-7737-b6cf-5fd23094d8eb','2027-01-02 17:23:38.219073'),
('01a2d76d-aa5d-783d-b587-ec3457f0dc82','2027-01-02 17:23:38.219136'),
('01a2d76d-aad9-76a7-8f38-53f5e7642c6a','2027-01-02 17:23:38.335244'),
('01a2d76d-ab00-71be-b4cf-e5f49ae44aa0','2027-01-02 17:23:38.383193'),
('01a2d76d-b677-720b-b697-06a1b295de6d','2027-01-02 17:23:41.314225'),
('01a2d76d-b73b-7e2a-ba0e-8777fc857126','2027-01-02 17:23:41.502417'),
('01a2d76d-ba31-7ba8-a9ea-95a216dd0ba8','2027-01-02 17:23:42.260380'),
('01a2d76d-ba33-74c7-93e2-36979874ae00','2027-01-02 17:23:42.261196'),
('01a2d76d-ba5c-79be-aa79-6aedb219dc09','2027-01-02 17:23:42.306907'),
('01a2d76d-ba6b-7493-bd5e-584c79ad8192','2027-01-02 17:23:42.317870'),
('01a2d76d-c231-7122-956d-e4c2526c8025','2027-01-02 17:23:44.307187'),
('01a2d76d-c248-7181-b887-e502699a2571','2027-01-02 17:23:44.329793'),
('01a2d76d-ce04-7715-bd7b-83ebc84d5526','2027-01-02 17:23:47.334103'),
('01a2d76d-de2a-7d62-9949-c2a2204ba648','2027-01-02 17:23:51.473519'),
('01a2d76d-e24a-7a52-b8ff-1c7ad2409c82','2027-01-02 17:23:52.530083'),
('01a2d76d-e60f-7b30-9f2d-8c3c85f60873','2027-01-02 17:23:53.499312'),
('01a2d76d-e6a5-7f67-961e-1d6cfbcdae91','2027-01-02 17:23:53.641662'),
('01a2e97e-9b4e-7aab-895c-bb6cd5346645','2027-01-06 05:35:18.367439'),
('01a2e97e-9bb5-742d-b325-b242430cec71','2027-01-06 05:35:18.466942'),
('01a2e97e-c9b3-7875-bbfb-0b1de5bd9a48','2027-01-06 05:35:30.258208'),
('01a2e97e-cb1e-763d-b9e1-587b4ab8e4c5','2027-01-06 05:35:30.602418'),
('01a2e97e-cc33-7552-9cd1-625abd6ba78d','2027-01-06 05:35:30.867828'),
('01a2e97e-ce06-7cbe-a6f2-d10df6697eaf','2027-01-06 05:35:31.335991'),
('01a2e97e-ceb0-7b5d-ba26-e4136d04249f','2027-01-06 05:35:31.505307'),
('01a2e97e-d57b-7b86-9115-a01fd67589a7','2027-01-06 05:35:33.245668'),
('01a2e97e-d62d-70a4-aeab-d6952a0b79a6','2027-01-06 05:35:33.422069'),
('01a2e97e-d6ba-78c2-89a3-603482605bdb','2027-01-06 05:35:33.569412'),
('01a2e97e-d7fa-7c77-821b-b88987b7514e','2027-01-06 05:35:33.883264'),
('01a2e97e-d828-719a-b10e-63b9c0bb0a98','2027-01-06 05:35:33.929595'),
('01a2e97e-dfe1-74ae-a656-6554c1b4e4c1','2027-01-06 05:35:35.906019'),
('01a2e97e-e181-7ac9-a8a4-c9cfe7f69875','2027-01-06 05:35:36.322113'),
('01a2e97e-e27e-746c-920a-fa58d2d0f248','2027-01-06 05:35:36.575511'),
('01a2e97e-eba0-7678-9f5a-d38920109b22','2027-01-06 05:35:38.913771'),
('01a2e97e-ebb5-75d2-a37d-3f303a58b478','2027-01-06 05:35:38.937719'),
('01a2e97e-ff51-74b6-9c93-6424a9711b8a','2027-01-06 05:35:43.955191'),
('01a2e97f-0b0c-771b-b17d-91acb18dc564','2027-01-06 05:35:46.957464'),
('01a2e97f-15d9-78c4-bcd0-390d6bb2a202','2027-01-06 05:35:49.721682'),
('01a2e97f-1667-7a4e-b5df-a828a2265a8a','2027-01-06 05:35:49.864552'),
('01a2e97f-17b7-7e59-a49c-3bddb11717a5','2027-01-06 05:35:50.199782'),
('01a2e97f-1ed1-78a6-a79c-703f9dc4e2f1','2027-01-06 05:35:52.022294'),
('01a2e97f-5dc1-7e06-bee4-404356e97c82','2027-01-06 05:36:08.130552'),
('01a2e97f-8917-7772-a333-075cbec0386c','2027-01-06 05:36:19.224515'),
('01a2e97f-adc1-7d03-8f6a-de285dc6d627','2027-01-06 05:36:28.610532'),
('01a2e97f-db9c-77eb-b86f-7dfe76fb01cd','2027-01-06 05:36:40.358453'),
('01a2e97f-dcf4-73b4-a504-489da59e18a8','2027-01-06 05:36:40.707937'),
('01a2e980-7de6-78cf-b6a9-36ad1b4b09b0','2027-01-06 05:37:21.894889'),
('01a2e980-7ea3-7865-a9c6-7a6d7a564f20','2027-01-06 05:37:22.087123'),
('01a2e980-81e4-717a-9002-52feb52ccbeb','2027-01-06 05:37:22.920535'),
('01a2e980-86bf-7318-b32d-26bdedc8a616','2027-01-06 05:37:24.162854');
DROP TABLE IF EXISTS `confirmed_actions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `confirmed_actions` (
  `id` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `content` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `started_at` datetime(6) NOT NULL,
  `result` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_confirmed_actions_started_at` (`started_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `confirmed_actions` VALUES
('3685a559fcfd566888b54b48f3771b2642b2eb218a0e75eb0a097f0390c896d5','9a5c7664a6460906b176811b203eaf71c259f6d6c10f1c20ffac48dbf42343a5','2027-01-02 17:23:37.487741','{\"Product\":{\"Id\":24,\"Title\":\"Keyed bowl\",\"Image\":\"/pictures/no-picture.svg\",\"Description\":null,\"Price\":\"12.00\",\"Link\":null,\"Sku\":null,\"Category\":null,\"Visible\":true,\"Likes\":0,\"CreatedAt\":\"2027-01-02T17:23:37.49047Z\",\"UpdatedAt\":\"2027-01-02T17:23:37.49047Z\",\"Gallery\":[],\"SoldOut\":false,\"Featured\":null,\"FormerPrice\":null,\"Reserved\":false},\"Tag\":\"\\u00221-0\\u0022\"}'),
('3ac993b83f00f4a8f42b5936139957d9357f1f1da3d3311c32173c798c6c8baa','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:41.503971','{\"Location\":\"/admin/webhooks/2\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The event is skipped. The next ones follow in a few seconds.\",\"Name\":null,\"Url\":null,\"UndoUrl\":null,\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('3fac4d92706c9ea0a362fc5a48067284ceda3d29278ec09603addbbb53f6e81e','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:36.113056','{\"Location\":\"/admin/pages\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The page was saved. Visitors see it in a moment.\",\"Name\":null,\"Url\":null,\"UndoUrl\":\"/admin/pages/revert?id=2\\u0026earlier=2\\u0026version=4\",\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('46a1c8696044b7f887178db8ea536e6a08be9ce21690b1fa25a6dd96983aa93c','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:30.794360','{\"Location\":\"/admin/products\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The sale of 1 product has ended. {0}\",\"Name\":\"Show the changes\",\"Url\":\"/admin/changes/batch?at=639345074108071790\\u0026who=admin\",\"UndoUrl\":\"/admin/products/undo?at=639345074108071790\\u0026list=%3F\",\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('4e33baae1a8003a0ae48c5187669acaf59282faf7e104a126e3382f6f3fd3be5','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-06 05:35:50.199991','{\"Location\":\"/admin/groups\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The role {0} was added.\",\"Name\":\"Role keepers of 1.4\",\"Url\":\"/admin/groups/5\",\"UndoUrl\":null,\"AddUrl\":\"/admin/groups/add\",\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('937483519250b6ff26e42d60fd791fae6aba82a44ff764119f346868005c7320','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-06 05:37:22.920893','{\"Location\":\"/admin/shop\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The shop was changed. Visitors see it in a moment.\",\"Name\":null,\"Url\":null,\"UndoUrl\":null,\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('ddf7a028c93f8a74890c5fe6805e1ef648bc094004deabf8282e7c18b7333f7a','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:22.225332','{\"Location\":\"/admin/products\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"Undone. 3 products restored.\",\"Name\":null,\"Url\":null,\"UndoUrl\":null,\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('ea40e82e862a56920308f1839ce28ad21491578e34af81504c7b6d587ddc4138','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:35.277714','{\"Location\":\"/admin/shop\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The shop was changed. Visitors see it in a moment.\",\"Name\":null,\"Url\":null,\"UndoUrl\":null,\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('ee8f7226f3a968823b58b0fac58aa95de2c94f3e7b2a0013f15d6a1e1cd60579','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:24.846250','{\"Location\":\"/admin/webhooks/2\",\"Messages\":[],\"KeepsMethod\":false,\"Json\":null,\"Note\":\"webhook 2 \"}'),
('f06e6cdabb40daec46c7b33932041d63fbfc31bf77a9c2aa4e563f3a3f05269c','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-02 17:23:26.629527','{\"Location\":\"/admin/products\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"4 products were changed. {0}\",\"Name\":\"Show the changes\",\"Url\":\"/admin/changes/batch?at=639345074067069200\\u0026who=admin\",\"UndoUrl\":\"/admin/products/undo?at=639345074067069200\\u0026list=%3F\",\"AddUrl\":null,\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}'),
('f7b13f30f652d1f07638fbfbfb752fbdb0939775633905b7fa712a997cd5b9ab','4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945','2027-01-06 05:35:36.577467','{\"Location\":\"/admin/groups\",\"Messages\":[{\"Kind\":\"success\",\"Text\":\"The role {0} was added.\",\"Name\":\"Role editors\",\"Url\":\"/admin/groups/4\",\"UndoUrl\":null,\"AddUrl\":\"/admin/groups/add\",\"KeepsDrafts\":false}],\"KeepsMethod\":false,\"Json\":null,\"Note\":null}');
DROP TABLE IF EXISTS `consistency`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `consistency` (
  `id` int(11) NOT NULL,
  `round` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `due_at` datetime(6) NOT NULL,
  `compared_at` datetime(6) DEFAULT NULL,
  `progress` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `differences` int(11) NOT NULL,
  `report` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `failures` int(11) NOT NULL,
  `failure` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `consistency` VALUES
(1,'01a2e97f-ab08-72af-8ebc-e15527da557e','2027-01-06 05:37:37.999947','2027-01-06 05:36:40.999951','{\"Feed\":47,\"Main\":{\"Time\":\"2027-01-06T05:36:40.9308435Z\",\"LikeId\":17,\"LikeMessage\":\"01a2e97e-d99b-7941-afe9-89d2d9952301\",\"AppliedMessage\":\"01a2e97f-db25-751d-b1ae-f51dae417fbb\",\"FollowsPrevious\":true},\"Likes\":{\"Settled\":{\"Time\":\"2027-01-06T05:35:38.5131515Z\",\"LikeId\":0,\"LikeMessage\":\"01a2e97e-d99b-7941-afe9-89d2d9952301\",\"AppliedMessage\":\"01a2e97e-e184-7c06-81b7-19c4435713ce\",\"FollowsPrevious\":false},\"Next\":{\"Time\":\"2027-01-06T05:36:28.5131515Z\",\"LikeId\":17,\"LikeMessage\":\"01a2e97e-d99b-7941-afe9-89d2d9952301\",\"AppliedMessage\":\"01a2e97e-e184-7c06-81b7-19c4435713ce\",\"FollowsPrevious\":false}},\"CompleteAt\":\"2027-01-06T05:39:40.9725005Z\"}',0,NULL,0,NULL);
DROP TABLE IF EXISTS `consistency_differences`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `consistency_differences` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `kind` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `subject_id` int(11) NOT NULL,
  `cause` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `version` bigint(20) NOT NULL,
  `since` datetime(6) NOT NULL,
  `retry_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `current_import`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `current_import` (
  `id` int(11) NOT NULL,
  `upload_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `done` int(11) NOT NULL,
  `total` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `dead_letter_replay`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `dead_letter_replay` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  `report` longtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `deleted_pages`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `deleted_pages` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `place` int(11) NOT NULL,
  `slug` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `title` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `text` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `is_footer_only` tinyint(1) NOT NULL,
  `former_slugs` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `deleted_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `earlier_pages`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `earlier_pages` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `page_id` int(11) DEFAULT NULL,
  `deleted_page_id` int(11) DEFAULT NULL,
  `version` bigint(20) NOT NULL,
  `slug` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `title` varchar(60) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `text` mediumtext CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `is_footer_only` tinyint(1) NOT NULL,
  `replaced_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_earlier_pages_deleted_page_id` (`deleted_page_id`),
  KEY `ix_earlier_pages_page_id` (`page_id`),
  CONSTRAINT `fk_earlier_pages_deleted_page_id` FOREIGN KEY (`deleted_page_id`) REFERENCES `deleted_pages` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `earlier_pages` VALUES
(1,2,NULL,2,'about','About','Since 1998.',0,'2027-01-02 17:23:36.316208');
DROP TABLE IF EXISTS `foreign_likes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `foreign_likes` (
  `product_id` int(11) NOT NULL,
  `likes` bigint(20) NOT NULL,
  PRIMARY KEY (`product_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `gallery_pictures`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `gallery_pictures` (
  `picture_name` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `product_id` int(11) NOT NULL,
  PRIMARY KEY (`picture_name`,`product_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `gallery_pictures` VALUES
('eebbcf38b338563a698ae5a1cc25bf6a',1);
DROP TABLE IF EXISTS `group_permissions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `group_permissions` (
  `group_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`group_id`,`permission`),
  CONSTRAINT `fk_group_permissions_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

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
(4,'groups.change'),
(4,'products.view');
DROP TABLE IF EXISTS `groups`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `groups` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `name` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_groups_name` (`name`)
) ENGINE=InnoDB AUTO_INCREMENT=6 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `groups` VALUES
(3,'Administrator'),
(2,'Editor'),
(4,'Role editors'),
(1,'Viewer');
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
('01a2d767-a9ba-72c8-bb42-2a2fee464edf','2027-01-02 17:17:06.460238'),
('01a2d767-b135-7bf6-8093-85c00fa0b565','2027-01-02 17:17:09.239997'),
('01a2d767-b386-732c-ae01-0837382d874c','2027-01-02 17:17:09.239997'),
('01a2d767-b529-771f-b53a-0312dcddf5d8','2027-01-02 17:17:09.239997'),
('01a2d767-b744-7f57-a3f4-352a40bd1fe7','2027-01-02 17:17:09.239997'),
('01a2d767-b905-7abf-9f73-e7ecdd9b7c34','2027-01-02 17:17:09.239997'),
('01a2d767-ba9a-756e-bf36-838bc7c35e57','2027-01-02 17:17:09.682990'),
('01a2d767-bc13-7e27-a44f-479b8b4de0d2','2027-01-02 17:17:09.996904'),
('01a2d767-bf4b-700f-861d-f7ba2c643305','2027-01-02 17:17:11.177589'),
('01a2d767-c3ea-7ff9-83c0-79595e03edbd','2027-01-02 17:17:11.745668'),
('01a2d767-c594-7425-8bf3-c743291149d5','2027-01-02 17:17:12.145371'),
('01a2d767-ca31-7f51-9ec7-eb646552a67b','2027-01-02 17:17:13.331483'),
('01a2d767-d0f0-7d90-ab50-c0f32e2acdf1','2027-01-02 17:17:15.508324'),
('01a2d767-e5f6-7c75-9436-89f517bf917d','2027-01-02 17:17:20.545379'),
('01a2d767-e62b-7d61-b311-c9242afe91a0','2027-01-02 17:17:20.750964'),
('01a2d767-e62c-74de-b7be-cb659245048c','2027-01-02 17:17:20.750964'),
('01a2d76d-e31c-7ca3-9daa-9925464a8db4','2027-01-06 05:35:30.160187'),
('01a2d76d-e532-787c-a68a-fa18c52ef660','2027-01-06 05:35:30.165670'),
('01a2e97e-d91e-7c17-a872-b03b147ba6f7','2027-01-06 05:35:34.271315'),
('01a2e97e-d975-7737-933c-704c1db00f4b','2027-01-06 05:35:34.431453'),
('01a2e97e-d99b-7941-afe9-89d2d9952301','2027-01-06 05:35:34.431453');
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

DROP TABLE IF EXISTS `list_columns`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `list_columns` (
  `user_id` int(11) NOT NULL,
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `columns` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`list`),
  CONSTRAINT `fk_list_columns_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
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
) ENGINE=InnoDB AUTO_INCREMENT=59 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `pending_sign_ins`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `pending_sign_ins` (
  `hash` binary(32) NOT NULL,
  `user_id` int(11) NOT NULL,
  `stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `connects_provider` tinyint(1) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`hash`),
  KEY `ix_pending_sign_ins_expires_at` (`expires_at`),
  KEY `IX_pending_sign_ins_user_id` (`user_id`),
  CONSTRAINT `fk_pending_sign_ins_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `picture_copies`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `picture_copies` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `product_id` int(11) NOT NULL,
  `address` varchar(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `due_at` datetime(6) NOT NULL,
  `attempts` int(11) NOT NULL,
  `finished_at` datetime(6) DEFAULT NULL,
  `failure` varchar(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_picture_copies_due` (`finished_at`,`due_at`),
  KEY `ix_picture_copies_product_id` (`product_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `picture_file_names`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `picture_file_names` (
  `hash` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `picture_name` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`hash`),
  KEY `ix_picture_file_names_picture_name` (`picture_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `picture_file_names` VALUES
('23596f5a125b4078033d906a0a09472966a0225703415ec269e9da393add4f56','991052e1d691a00eaad79721e5c883ac'),
('3f44a1b3c5375575490138d3ffa9cd137ae993177f8c319ea3b9bced238020a2','a82cc737abe70ad39c818d0e89310dc7'),
('56aa5cad4fd5af196a4ddbfe41cadc74c6fb5c29590301d7a9b1ebaaa26a5331','b871441465686f99a28744c0c7dcca13'),
('a48eb7bebe548d96d2a146cce938001c9631ef8bcca5cd0748149c930c7dedd2','d50f0eb7de0edc531ccf182a291b21e8'),
('1748f513ddb1955aad98c24b44a34cd331bca61c87e1ab665c0a9e1ddbb683df','eebbcf38b338563a698ae5a1cc25bf6a');
DROP TABLE IF EXISTS `pictures`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `pictures` VALUES
('167b901e4cdb4c4fc40a0461ec6b7fbb',800,600,149796,'token: write','2027-01-06 05:35:32.993748'),
('991052e1d691a00eaad79721e5c883ac',900,700,25549,'token: write','2027-01-02 17:16:51.349055'),
('a42439ea757b4713ee28e906ce0e5649',800,600,149540,'token: write','2027-01-06 05:35:33.202369'),
('a82cc737abe70ad39c818d0e89310dc7',900,700,12736,'token: write','2027-01-02 17:16:46.172505'),
('b871441465686f99a28744c0c7dcca13',900,700,28098,'token: write','2027-01-02 17:16:40.237487'),
('d50f0eb7de0edc531ccf182a291b21e8',900,700,19085,'token: write','2027-01-02 17:16:48.787959'),
('e41a52b105e735138847c873ae7804ad',900,700,23725,'admin','2027-01-06 05:37:23.184617'),
('eebbcf38b338563a698ae5a1cc25bf6a',900,700,19852,'token: write','2027-01-02 17:16:42.144087');
DROP TABLE IF EXISTS `product`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
  `category` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `description` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `had_details` tinyint(1) NOT NULL DEFAULT 0,
  `link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `price` decimal(15,4) DEFAULT NULL,
  `sku` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `sku_key` varchar(64) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `contact_link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `featured` int(11) DEFAULT NULL,
  `gallery` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `had_display` tinyint(1) NOT NULL DEFAULT 0,
  `sold_out` tinyint(1) NOT NULL DEFAULT 0,
  `had_other_members` bigint(20) NOT NULL DEFAULT 0,
  `former_price` decimal(15,4) DEFAULT NULL,
  `reserved` tinyint(1) NOT NULL DEFAULT 0,
  `price_before_sale` decimal(15,4) DEFAULT NULL,
  `sale_former_price` decimal(15,4) DEFAULT NULL,
  `sale_price` decimal(15,4) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_sku_key` (`sku_key`),
  KEY `ix_product_hidden_at` (`hidden_at`),
  KEY `ix_product_likes` (`likes`),
  KEY `ix_product_title` (`title`),
  KEY `ix_product_updated_at` (`updated_at`),
  KEY `ix_product_category` (`category`),
  KEY `ix_product_price` (`price`),
  KEY `ix_product_featured` (`featured`)
) ENGINE=InnoDB AUTO_INCREMENT=28 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product` VALUES
(1,'Blue mug','https://shop.test/pictures/b871441465686f99a28744c0c7dcca13.webp',4,0,2,'2027-01-02 17:16:42.765642','2027-01-02 17:23:26.706920',NULL,'Ceramics',NULL,1,NULL,6.0000,'SKU-1','75bbb0f60c30207dda479ca30a7444f3b2f4a27a14157797ccc6635e6ed5f827',NULL,NULL,'[\"https://shop.test/pictures/eebbcf38b338563a698ae5a1cc25bf6a.webp\"]',1,0,256,7.5000,0,NULL,NULL,NULL),
(2,'Tall vase','https://shop.test/pictures/a82cc737abe70ad39c818d0e89310dc7.webp',1,0,2,'2027-01-02 17:16:46.643182','2027-01-02 17:23:26.706920',NULL,'Vases',NULL,1,NULL,11.6000,'SKU-2','7142dc5ea40e2103a60cf67f5eb7fd0533962a0cb2dc9b01359e013c4a702c16',NULL,1,NULL,1,0,256,14.5000,0,NULL,NULL,NULL),
(3,'Müsli bowl','https://shop.test/pictures/d50f0eb7de0edc531ccf182a291b21e8.webp',0,0,3,'2027-01-02 17:16:48.965779','2027-01-02 17:23:30.807179',NULL,'Ceramics','Blue glaze.\nGoes with our mugs, no. 3.',1,NULL,21.5000,'SKU-3','45d135cd14ff18024152ade37f5161a06f221c9f74d089d67b06185f9279faf9',NULL,NULL,NULL,0,0,256,NULL,0,NULL,NULL,NULL),
(4,'Salt & pepper','https://shop.test/pictures/991052e1d691a00eaad79721e5c883ac.webp',1,0,2,'2027-01-02 17:16:51.764741','2027-01-02 17:23:31.443490',NULL,'Kitchen',NULL,1,NULL,28.5000,'SKU-4','0c7ec154656c6d661c3ab4c44d29aef436847d9790a7d764a31878a3948af573',NULL,NULL,NULL,0,0,512,NULL,1,NULL,NULL,NULL),
(5,'Two mugs','/pictures/no-picture.svg',1,0,1,'2027-01-02 17:16:52.203861','2027-01-02 17:16:52.203861',NULL,'Ceramics',NULL,1,NULL,35.5000,'SKU-5','ee44935da0400ffc4de9ae9677a50f403f8b1d6e65784711245102c344e6f54b',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(6,'茶碗 🍵','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:52.674036','2027-01-02 17:16:52.674036',NULL,'Tea','Blue glaze.\nGoes with our mugs, no. 6.',1,NULL,42.5000,'SKU-6','45aa793529198c459511b788fe6215a476687b3ee2b069d08b9aa4378db42f00',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(7,'Potter\'s stool','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:53.148267','2027-01-02 17:16:53.148267',NULL,'Potter\'s tools',NULL,1,NULL,49.5000,'SKU-7','d41081759e07d1b2105a756273c6aa468998092f9e1a3a36eb8716dc0e555c76',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(8,'Potter’s apron','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:53.613049','2027-01-02 17:16:53.613049',NULL,'Potter’s tools',NULL,1,NULL,56.5000,'SKU-8','a7dcc1887e640844fa5f3d37455061a89ef69ef95dc2ceb3f8d33d57aafed501',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(9,'Small vase','/pictures/no-picture.svg',0,0,3,'2027-01-02 17:16:54.038981','2027-01-02 17:23:22.283721',NULL,'Vases','Blue glaze.\nGoes with our mugs, no. 9.',1,NULL,63.5000,'SKU-9','8d5d2ed6a1cfeaa205517cfc98516cba49c00632c2fb9d5b55e09f1d1a681efa',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(10,'Jug','/pictures/no-picture.svg',0,0,3,'2027-01-02 17:16:54.645598','2027-01-02 17:23:22.283721',NULL,NULL,NULL,1,NULL,70.5000,'SKU-10','844c480d593bd8732f0f958f4078de34a2b9c7743c07c6143caeccaa62dff1d5',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(11,'Plate','/pictures/no-picture.svg',0,0,3,'2027-01-02 17:16:54.935952','2027-01-02 17:23:22.283721',NULL,'Ceramics',NULL,1,NULL,77.5000,'SKU-11','be1819d963e68b2defc6f2f9ee32c000d1ce7a86c9dcc9d7075311929a19f4ee',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(12,'Teapot','/pictures/no-picture.svg',1,0,2,'2027-01-02 17:16:55.303482','2027-01-02 17:23:52.538254',NULL,'Vases','Blue glaze.\nGoes with our mugs, no. 12.',1,NULL,70.0000,'SKU-12','aaffc5e5674abe20a4f361b8052709ad67df8ed35c0faa22ebf8b799ec5acd9f',NULL,NULL,NULL,0,0,768,84.5000,1,NULL,NULL,NULL),
(13,'Lamp','/pictures/no-picture.svg',0,0,5,'2027-01-02 17:16:55.646272','2027-01-02 17:23:33.416723',NULL,'Ceramics',NULL,1,NULL,73.2000,'SKU-13','773cc879908bc34c358489822f0a93f6a33efbc111dee5210dbfda0c11af73bf',NULL,NULL,NULL,0,0,768,91.5000,1,NULL,NULL,NULL),
(14,'Tile','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:56.317656','2027-01-02 17:16:56.317656',NULL,'Kitchen',NULL,1,NULL,NULL,'SKU-14','51d8b8ee913742ac3820765d843b487a2b5faad4a9cda8838cc335ff6c3c2286',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(15,'Draft bowl','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:56.839770','2027-01-02 17:16:56.839770','2027-01-02 17:16:56.839770','Ceramics','Blue glaze.\nGoes with our mugs, no. 15.',1,NULL,105.5000,'SKU-15','60bc10b02bd7a63f2b89d1863db0bbc9e99fb8cab089eb31d672d804b7493743',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(17,'Sold jar','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:58.029242','2027-01-02 17:16:58.029242',NULL,'Potter\'s tools',NULL,1,NULL,119.5000,'SKU-17','132c80061b368b5ea0d35c00c7096e705f55f8535b04be9426345d8f781cc6bc',NULL,2,NULL,1,1,0,NULL,0,NULL,NULL,NULL),
(18,'Returned dish','/pictures/no-picture.svg',0,0,3,'2027-01-02 17:16:58.422493','2027-01-02 17:17:22.077160',NULL,'Potter’s tools','Blue glaze.\nGoes with our mugs, no. 18.',1,NULL,126.5000,'SKU-18','edffc3414164138aac18e6f24cc7fec5fcb76b1ab7e66d336c628e846684b568',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(19,'Spoon','/pictures/no-picture.svg',1,0,1,'2027-01-02 17:16:59.052108','2027-01-02 17:16:59.052108',NULL,'Vases',NULL,1,NULL,133.5000,'SKU-19','449020092511c050cb88789b9cc53e7df59a6461d269c44bf5b21c5d3d2c353d',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(20,'Salt and pepper mill','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:16:59.515581','2027-01-02 17:16:59.515581',NULL,NULL,NULL,1,NULL,140.5000,'SKU-20','fcc52d4fd7a92019bd806e5ac439400e4def0d934cc77527eaeb87601244c57d',NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(21,'Old client kettle','/pictures/teapot.svg',3,3,1,'2027-01-02 17:16:59.926378','2027-01-02 17:16:59.926378',NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(24,'Keyed bowl','/pictures/no-picture.svg',0,0,1,'2027-01-02 17:23:37.490470','2027-01-02 17:23:37.490470',NULL,NULL,NULL,1,NULL,12.0000,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(25,'Later shown','/pictures/no-picture.svg',0,0,2,'2027-01-02 17:23:38.095221','2027-01-02 17:23:41.320151',NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(26,'Teak tray','http://localhost:15000/pictures/a42439ea757b4713ee28e906ce0e5649.webp',0,0,2,'2027-01-06 05:35:33.246814','2027-01-06 05:35:33.485565',NULL,NULL,NULL,1,NULL,40.0000,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(27,'Advent wreath','/pictures/no-picture.svg',3,0,2,'2027-01-06 05:35:33.579447','2027-01-06 05:35:36.323517','2027-01-06 05:35:36.323517',NULL,NULL,1,NULL,25.0000,NULL,NULL,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL);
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
(0,2),
(3,16),
(4,3),
(5,1),
(6,6),
(7,9),
(14,3),
(15,5),
(27,3),
(30,4),
(32,4800374);
DROP TABLE IF EXISTS `product_feed`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_feed` (
  `id` int(11) NOT NULL,
  `last_position` bigint(20) NOT NULL,
  `expired_position` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_feed` VALUES
(1,47,0);
DROP TABLE IF EXISTS `product_handles`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_handles` (
  `product_id` int(11) NOT NULL,
  `handle_key` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`product_id`),
  UNIQUE KEY `ux_product_handles_handle_key` (`handle_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `product_history`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
  `category` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `description` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `had_details` tinyint(1) NOT NULL DEFAULT 0,
  `link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `price` decimal(15,4) DEFAULT NULL,
  `sku` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `feed_position` bigint(20) DEFAULT NULL,
  `contact_link` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `featured` int(11) DEFAULT NULL,
  `gallery` text CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `had_display` tinyint(1) NOT NULL DEFAULT 0,
  `sold_out` tinyint(1) NOT NULL DEFAULT 0,
  `had_other_members` bigint(20) NOT NULL DEFAULT 0,
  `former_price` decimal(15,4) DEFAULT NULL,
  `reserved` tinyint(1) NOT NULL DEFAULT 0,
  `price_before_sale` decimal(15,4) DEFAULT NULL,
  `sale_former_price` decimal(15,4) DEFAULT NULL,
  `sale_price` decimal(15,4) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_product_history_product_version` (`product_id`,`version`),
  KEY `ix_product_history_changed_at` (`changed_at`),
  KEY `ix_product_history_kind` (`kind`),
  KEY `ix_product_history_feed_position` (`feed_position`)
) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_history` VALUES
(1,1,1,'Created','Blue mug','https://shop.test/pictures/b871441465686f99a28744c0c7dcca13.webp',0,0,'token: write','2027-01-02 17:16:42.765642',0,'Ceramics',NULL,1,NULL,7.5000,'SKU-1',1,NULL,NULL,'[\"https://shop.test/pictures/eebbcf38b338563a698ae5a1cc25bf6a.webp\"]',1,0,0,NULL,0,NULL,NULL,NULL),
(2,2,1,'Created','Tall vase','https://shop.test/pictures/a82cc737abe70ad39c818d0e89310dc7.webp',0,0,'token: write','2027-01-02 17:16:46.643182',0,'Vases',NULL,1,NULL,14.5000,'SKU-2',2,NULL,1,NULL,1,0,0,NULL,0,NULL,NULL,NULL),
(3,3,1,'Created','Müsli bowl','https://shop.test/pictures/d50f0eb7de0edc531ccf182a291b21e8.webp',0,0,'token: write','2027-01-02 17:16:48.965779',0,'Ceramics','Blue glaze.\nGoes with our mugs, no. 3.',1,NULL,21.5000,'SKU-3',3,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(4,4,1,'Created','Salt & pepper','https://shop.test/pictures/991052e1d691a00eaad79721e5c883ac.webp',0,0,'token: write','2027-01-02 17:16:51.764741',0,'Kitchen',NULL,1,NULL,28.5000,'SKU-4',4,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(5,5,1,'Created','Two mugs','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:52.203861',0,'Ceramics',NULL,1,NULL,35.5000,'SKU-5',5,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(6,6,1,'Created','茶碗 🍵','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:52.674036',0,'Tea','Blue glaze.\nGoes with our mugs, no. 6.',1,NULL,42.5000,'SKU-6',6,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(7,7,1,'Created','Potter\'s stool','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:53.148267',0,'Potter\'s tools',NULL,1,NULL,49.5000,'SKU-7',7,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(8,8,1,'Created','Potter’s apron','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:53.613049',0,'Potter’s tools',NULL,1,NULL,56.5000,'SKU-8',8,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(9,9,1,'Created','Small vase','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:54.038981',0,'Vases','Blue glaze.\nGoes with our mugs, no. 9.',1,NULL,63.5000,'SKU-9',9,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(10,10,1,'Created','Jug','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:54.645598',0,NULL,NULL,1,NULL,70.5000,'SKU-10',10,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(11,11,1,'Created','Plate','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:54.935952',0,'Ceramics',NULL,1,NULL,77.5000,'SKU-11',11,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(12,12,1,'Created','Teapot','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:55.303482',0,'Vases','Blue glaze.\nGoes with our mugs, no. 12.',1,NULL,84.5000,'SKU-12',12,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(13,13,1,'Created','Lamp','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:55.646272',0,'Ceramics',NULL,1,NULL,91.5000,'SKU-13',13,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(14,14,1,'Created','Tile','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:56.317656',0,'Kitchen',NULL,1,NULL,NULL,'SKU-14',14,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(15,15,1,'Created','Draft bowl','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:56.839770',1,'Ceramics','Blue glaze.\nGoes with our mugs, no. 15.',1,NULL,105.5000,'SKU-15',15,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(16,16,1,'Created','Old cup','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:57.445099',0,'Tea',NULL,1,NULL,112.5000,'SKU-16',16,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(17,17,1,'Created','Sold jar','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:58.029242',0,'Potter\'s tools',NULL,1,NULL,119.5000,'SKU-17',17,NULL,2,NULL,1,1,0,NULL,0,NULL,NULL,NULL),
(18,18,1,'Created','Returned dish','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:58.422493',0,'Potter’s tools','Blue glaze.\nGoes with our mugs, no. 18.',1,NULL,126.5000,'SKU-18',18,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(19,19,1,'Created','Spoon','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:59.052108',0,'Vases',NULL,1,NULL,133.5000,'SKU-19',19,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(20,20,1,'Created','Salt and pepper mill','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:16:59.515581',0,NULL,NULL,1,NULL,140.5000,'SKU-20',20,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(21,21,1,'Created','Old client kettle','/pictures/teapot.svg',3,3,'token: write','2027-01-02 17:16:59.926378',0,NULL,NULL,0,NULL,NULL,NULL,21,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(22,9,2,'Updated','Small vase','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:17:18.006531',0,'Vases','Blue glaze.\nGoes with our mugs, no. 9.',1,NULL,69.8500,'SKU-9',22,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(23,10,2,'Updated','Jug','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:17:18.006531',0,NULL,NULL,1,NULL,77.5500,'SKU-10',23,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(24,11,2,'Updated','Plate','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:17:18.006531',0,'Ceramics',NULL,1,NULL,85.2500,'SKU-11',24,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(25,16,2,'Deleted','Old cup','/pictures/no-picture.svg',1,0,'token: write','2027-01-02 17:17:20.446530',0,'Tea',NULL,1,NULL,112.5000,'SKU-16',25,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(26,18,2,'Deleted','Returned dish','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:17:21.334179',0,'Potter’s tools','Blue glaze.\nGoes with our mugs, no. 18.',1,NULL,126.5000,'SKU-18',26,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(27,18,3,'Restored','Returned dish','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:17:22.077160',0,'Potter’s tools','Blue glaze.\nGoes with our mugs, no. 18.',1,NULL,126.5000,'SKU-18',27,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(28,9,3,'Updated','Small vase','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:23:22.283721',0,'Vases','Blue glaze.\nGoes with our mugs, no. 9.',1,NULL,63.5000,'SKU-9',28,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(29,10,3,'Updated','Jug','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:23:22.283721',0,NULL,NULL,1,NULL,70.5000,'SKU-10',29,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(30,11,3,'Updated','Plate','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:23:22.283721',0,'Ceramics',NULL,1,NULL,77.5000,'SKU-11',30,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(31,1,2,'Updated','Blue mug','https://shop.test/pictures/b871441465686f99a28744c0c7dcca13.webp',4,0,'admin','2027-01-02 17:23:26.706920',0,'Ceramics',NULL,1,NULL,6.0000,'SKU-1',31,NULL,NULL,'[\"https://shop.test/pictures/eebbcf38b338563a698ae5a1cc25bf6a.webp\"]',1,0,256,7.5000,0,NULL,NULL,NULL),
(32,2,2,'Updated','Tall vase','https://shop.test/pictures/a82cc737abe70ad39c818d0e89310dc7.webp',1,0,'admin','2027-01-02 17:23:26.706920',0,'Vases',NULL,1,NULL,11.6000,'SKU-2',32,NULL,1,NULL,1,0,256,14.5000,0,NULL,NULL,NULL),
(33,3,2,'Updated','Müsli bowl','https://shop.test/pictures/d50f0eb7de0edc531ccf182a291b21e8.webp',1,0,'admin','2027-01-02 17:23:26.706920',0,'Ceramics','Blue glaze.\nGoes with our mugs, no. 3.',1,NULL,17.2000,'SKU-3',33,NULL,NULL,NULL,0,0,256,21.5000,0,NULL,NULL,NULL),
(34,13,2,'Updated','Lamp','/pictures/no-picture.svg',0,0,'admin','2027-01-02 17:23:26.706920',0,'Ceramics',NULL,1,NULL,73.2000,'SKU-13',34,NULL,NULL,NULL,0,0,256,91.5000,0,NULL,NULL,NULL),
(35,3,3,'Updated','Müsli bowl','https://shop.test/pictures/d50f0eb7de0edc531ccf182a291b21e8.webp',1,0,'admin','2027-01-02 17:23:30.807179',0,'Ceramics','Blue glaze.\nGoes with our mugs, no. 3.',1,NULL,21.5000,'SKU-3',35,NULL,NULL,NULL,0,0,256,NULL,0,NULL,NULL,NULL),
(36,4,2,'Updated','Salt & pepper','https://shop.test/pictures/991052e1d691a00eaad79721e5c883ac.webp',1,0,'token: write','2027-01-02 17:23:31.443490',0,'Kitchen',NULL,1,NULL,28.5000,'SKU-4',36,NULL,NULL,NULL,0,0,512,NULL,1,NULL,NULL,NULL),
(37,13,3,'Updated','Lamp','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:31.716683',0,'Ceramics',NULL,1,NULL,73.2000,'SKU-13',37,NULL,NULL,NULL,0,0,768,91.5000,1,NULL,NULL,NULL),
(38,13,4,'Updated','Lamp 2','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:33.174077',0,'Ceramics',NULL,1,NULL,73.2000,'SKU-13',38,NULL,NULL,NULL,0,0,768,91.5000,1,NULL,NULL,NULL),
(39,13,5,'Updated','Lamp','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:33.416723',0,'Ceramics',NULL,1,NULL,73.2000,'SKU-13',39,NULL,NULL,NULL,0,0,768,91.5000,1,NULL,NULL,NULL),
(40,24,1,'Created','Keyed bowl','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:37.490470',0,NULL,NULL,1,NULL,12.0000,NULL,40,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(41,25,1,'Created','Later shown','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:38.095221',1,NULL,NULL,0,NULL,NULL,NULL,41,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(42,25,2,'Updated','Later shown','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:41.320151',0,NULL,NULL,0,NULL,NULL,NULL,42,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(43,12,2,'Updated','Teapot','/pictures/no-picture.svg',0,0,'token: write','2027-01-02 17:23:52.538254',0,'Vases','Blue glaze.\nGoes with our mugs, no. 12.',1,NULL,70.0000,'SKU-12',43,NULL,NULL,NULL,0,0,768,84.5000,1,NULL,NULL,NULL),
(44,26,1,'Created','Teak tray','http://localhost:15000/pictures/167b901e4cdb4c4fc40a0461ec6b7fbb.webp',0,0,'token: write','2027-01-06 05:35:33.246814',0,NULL,NULL,1,NULL,40.0000,NULL,44,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(45,26,2,'Updated','Teak tray','http://localhost:15000/pictures/a42439ea757b4713ee28e906ce0e5649.webp',0,0,'token: write','2027-01-06 05:35:33.485565',0,NULL,NULL,1,NULL,40.0000,NULL,45,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(46,27,1,'Created','Advent wreath','/pictures/no-picture.svg',0,0,'token: write','2027-01-06 05:35:33.579447',0,NULL,NULL,1,NULL,25.0000,NULL,46,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL),
(47,27,2,'Updated','Advent wreath','/pictures/no-picture.svg',3,0,'token: write','2027-01-06 05:35:36.323517',1,NULL,NULL,1,NULL,25.0000,NULL,47,NULL,NULL,NULL,0,0,0,NULL,0,NULL,NULL,NULL);
DROP TABLE IF EXISTS `product_likes_hourly`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_likes_hourly` (
  `product_id` int(11) NOT NULL,
  `hour` datetime NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  `is_sample` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`product_id`,`hour`),
  KEY `ix_product_likes_hourly_hour` (`hour`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_likes_hourly` VALUES
(1,'2027-01-02 17:15:00',4,0),
(2,'2027-01-02 17:15:00',1,0),
(4,'2027-01-02 17:15:00',1,0),
(5,'2027-01-02 17:15:00',1,0),
(12,'2027-01-06 05:30:00',1,0),
(16,'2027-01-02 17:15:00',1,0),
(19,'2027-01-02 17:15:00',1,0),
(27,'2027-01-06 05:30:00',3,0);
DROP TABLE IF EXISTS `product_visits`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `product_visits` (
  `day` date NOT NULL,
  `product_id` int(11) NOT NULL,
  `is_sample` tinyint(1) NOT NULL,
  `views` bigint(20) NOT NULL,
  `clicks` bigint(20) NOT NULL,
  PRIMARY KEY (`day`,`product_id`,`is_sample`),
  KEY `ix_product_visits_product_id` (`product_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `product_visits` VALUES
('2027-01-02',1,0,1,1);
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
DROP TABLE IF EXISTS `reconcile_fence`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `reconcile_fence` (
  `id` int(11) NOT NULL,
  `run` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `corrections` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `recovery_codes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `recovery_codes` (
  `user_id` int(11) NOT NULL,
  `hash` binary(32) NOT NULL,
  PRIMARY KEY (`user_id`,`hash`),
  CONSTRAINT `fk_recovery_codes_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `saved_filters`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `saved_filters` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `user_id` int(11) NOT NULL,
  `list` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `name` varchar(80) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `query` varchar(1500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_saved_filters_user_list_name` (`user_id`,`list`,`name`),
  CONSTRAINT `fk_saved_filters_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `searches`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `searches` (
  `day` date NOT NULL,
  `text_key` bigint(20) NOT NULL,
  `found` tinyint(1) NOT NULL,
  `is_sample` tinyint(1) NOT NULL,
  `text` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `searches` bigint(20) NOT NULL,
  `similar` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`day`,`text_key`,`found`,`is_sample`),
  KEY `ix_searches_is_sample` (`is_sample`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `searches` VALUES
('2027-01-02',-6800749521971595414,1,0,'mug',1,0),
('2027-01-02',0,0,0,NULL,0,0),
('2027-01-02',2232705762229162606,0,0,'vaze',1,1);
DROP TABLE IF EXISTS `sessions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `sessions` (
  `id` varchar(64) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int(11) NOT NULL,
  `stamp` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_seen_at` datetime(6) NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `browser` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `offered_key` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `proof` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `IX_sessions_user_id` (`user_id`),
  KEY `ix_sessions_started_at` (`started_at`),
  CONSTRAINT `fk_sessions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;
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
DROP TABLE IF EXISTS `sign_in_failures`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `sign_in_failures` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `account` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `address` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `ix_sign_in_failures_account` (`account`,`at`),
  KEY `ix_sign_in_failures_address` (`address`,`at`),
  KEY `ix_sign_in_failures_at` (`at`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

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
DROP TABLE IF EXISTS `upload_parts`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `upload_parts` (
  `upload_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `start` int(11) NOT NULL,
  `file_size` int(11) NOT NULL,
  `content` longblob NOT NULL,
  `actor` varchar(150) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`upload_id`,`start`),
  KEY `ix_upload_parts_expires_at` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `used_codes`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `used_codes` (
  `user_id` int(11) NOT NULL,
  `code` int(11) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`user_id`,`code`),
  CONSTRAINT `fk_used_codes_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `user_groups`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `user_groups` (
  `user_id` int(11) NOT NULL,
  `group_id` int(11) NOT NULL,
  PRIMARY KEY (`user_id`,`group_id`),
  KEY `IX_user_groups_group_id` (`group_id`),
  CONSTRAINT `fk_user_groups_group` FOREIGN KEY (`group_id`) REFERENCES `groups` (`id`) ON DELETE CASCADE,
  CONSTRAINT `fk_user_groups_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `user_groups` VALUES
(2,2);
DROP TABLE IF EXISTS `user_logins`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `user_logins` (
  `issuer` varchar(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `subject` varchar(255) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `user_id` int(11) NOT NULL,
  PRIMARY KEY (`issuer`,`subject`),
  KEY `IX_user_logins_user_id` (`user_id`),
  CONSTRAINT `fk_user_logins_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `user_permissions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `user_permissions` (
  `user_id` int(11) NOT NULL,
  `permission` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  PRIMARY KEY (`user_id`,`permission`),
  CONSTRAINT `fk_user_permissions_user` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

DROP TABLE IF EXISTS `users`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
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
  `initial_password_hash` varchar(256) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `authenticator_key` varchar(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `ux_users_email` (`email`),
  UNIQUE KEY `ux_users_username` (`normalized_username`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `users` VALUES
(1,'admin',1,1,1,'2027-01-06 05:37:22.089269','2027-01-02 17:15:36.829543','admin','ADMIN','owner@shop.test','AQAAAAIAAzRQAAAAEPwEuRWQeLhjCi89xtiKMoGveH0Eoyo3G9X75aCOY0YemxeYrC42Iw6NzdGhSjNilA==','QAVFWJTPRC7VFIRDVX2E3GGGEY2FETRI','ab536ccf-72c2-4318-ada2-4ac3792105a7','AQAAAAIAAzRQAAAAEPwEuRWQeLhjCi89xtiKMoGveH0Eoyo3G9X75aCOY0YemxeYrC42Iw6NzdGhSjNilA==',NULL),
(2,'editor1',1,0,1,NULL,'2027-01-02 17:17:26.144964','editor1','EDITOR1','editor1@shop.test','AQAAAAIAAzRQAAAAEFoaVDl92bk3NsaTTsVcKtpM0pXOQy5xAMjIgWBgbypOyaQ0lTyHGauBUXvaQNZOjA==','QXZRISHLEOFNUVLC4C64JFVANXQN3F6S','10793fa3-13a7-4516-be12-bf3f091b4397',NULL,NULL);
DROP TABLE IF EXISTS `webhook_attempts`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `webhook_attempts` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `webhook_id` int(11) NOT NULL,
  `message_id` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `type` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `product_id` int(11) DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `sent_at` datetime(6) DEFAULT NULL,
  `milliseconds` int(11) NOT NULL,
  `status` int(11) DEFAULT NULL,
  `fault` varchar(20) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `answer` varchar(300) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `is_accepted_redirect` tinyint(1) NOT NULL DEFAULT 0,
  `is_skipped` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  KEY `IX_webhook_attempts_webhook_id` (`webhook_id`),
  CONSTRAINT `FK_webhook_attempts_webhooks_webhook_id` FOREIGN KEY (`webhook_id`) REFERENCES `webhooks` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=50 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `webhook_attempts` VALUES
(17,1,'msg_1_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:28.283558',24,204,NULL,NULL,0,0),
(18,1,'msg_1_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-02 17:23:28.308583',38,204,NULL,NULL,0,0),
(19,1,'msg_1_33_8df68f51ca9d910','product.updated',3,'2027-01-02 17:23:26.706920','2027-01-02 17:23:28.347261',20,204,NULL,NULL,0,0),
(20,1,'msg_1_34_8df68f51ca9d910','product.updated',13,'2027-01-02 17:23:26.706920','2027-01-02 17:23:28.367643',15,204,NULL,NULL,0,0),
(21,2,'msg_2_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:28.183181',211,422,NULL,'unknown SKU',0,0),
(22,2,'msg_2_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:30.071640',13,422,NULL,'unknown SKU',0,0),
(23,1,'msg_1_35_8df68f51f1b7f6e','product.updated',3,'2027-01-02 17:23:30.807179','2027-01-02 17:23:31.118566',6,204,NULL,NULL,0,0),
(24,1,'msg_1_36_8df68f51f7c9754','product.updated',4,'2027-01-02 17:23:31.443490','2027-01-02 17:23:32.090507',2,204,NULL,NULL,0,0),
(25,1,'msg_1_37_8df68f51fa646ee','product.updated',13,'2027-01-02 17:23:31.716683','2027-01-02 17:23:32.092762',11,204,NULL,NULL,0,0),
(26,2,'msg_2_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:33.101975',10,422,NULL,'unknown SKU',0,0),
(27,1,'msg_1_38_8df68f52084a862','product.updated',13,'2027-01-02 17:23:33.174077','2027-01-02 17:23:34.186750',9,204,NULL,NULL,0,0),
(28,1,'msg_1_39_8df68f520a9aebe','product.updated',13,'2027-01-02 17:23:33.416723','2027-01-02 17:23:34.196173',6,204,NULL,NULL,0,0),
(29,2,'msg_2_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:38.315580',13,422,NULL,'unknown SKU',0,0),
(30,1,'msg_1_40_8df68f52317497c','product.created',24,'2027-01-02 17:23:37.490470','2027-01-02 17:23:38.334977',10,204,NULL,NULL,0,0),
(31,1,'msg_1_41_8df68f523739092','product.created',25,'2027-01-02 17:23:38.095221','2027-01-02 17:23:38.345097',22,204,NULL,NULL,0,0),
(32,2,'msg_2_31_8df68f51ca9d910','product.updated',1,'2027-01-02 17:23:26.706920','2027-01-02 17:23:42.295815',0,NULL,NULL,NULL,0,1),
(33,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-02 17:23:42.295839',4,422,NULL,'unknown SKU',0,0),
(34,1,'msg_1_42_8df68f5255fa666','product.updated',25,'2027-01-02 17:23:41.320151','2027-01-02 17:23:42.309848',5,204,NULL,NULL,0,0),
(35,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-02 17:23:44.318385',9,422,NULL,'unknown SKU',0,0),
(36,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-02 17:23:47.319104',13,422,NULL,'unknown SKU',0,0),
(37,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-02 17:23:51.446010',19,422,NULL,'unknown SKU',0,0),
(38,1,'msg_1_43_8df68f52c0f658c','product.updated',12,'2027-01-02 17:23:52.538254','2027-01-02 17:23:53.616097',21,204,NULL,NULL,0,0),
(39,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-06 05:35:30.372486',217,NULL,'Unreachable',NULL,0,0),
(40,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:35:33.927350',1,NULL,'Unreachable',NULL,0,0),
(41,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:35:35.904501',0,NULL,'Unreachable',NULL,0,0),
(42,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:35:38.932758',0,NULL,'Unreachable',NULL,0,0),
(43,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:35:43.943436',10,NULL,'Unreachable',NULL,0,0),
(44,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-06 05:35:46.956009',0,NULL,'Unreachable',NULL,0,0),
(45,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:35:52.016693',0,NULL,'Unreachable',NULL,0,0),
(46,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:36:08.128551',1,NULL,'Unreachable',NULL,0,0),
(47,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-06 05:36:19.222977',0,NULL,'Unreachable',NULL,0,0),
(48,1,'msg_1_44_8df6bb6e22929ac','product.created',26,'2027-01-06 05:35:33.246814','2027-01-06 05:36:40.685476',6,NULL,'Unreachable',NULL,0,0),
(49,2,'msg_2_32_8df68f51ca9d910','product.updated',2,'2027-01-02 17:23:26.706920','2027-01-06 05:37:24.151702',7,NULL,'Unreachable',NULL,0,0);
DROP TABLE IF EXISTS `webhook_totals`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `webhook_totals` (
  `webhook_id` int(11) NOT NULL,
  `product_id` int(11) NOT NULL,
  `likes` bigint(20) unsigned NOT NULL,
  `changed_at` datetime(6) NOT NULL,
  `waiting_since` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`webhook_id`,`product_id`),
  KEY `ix_webhook_totals_waiting_since` (`webhook_id`,`waiting_since`),
  CONSTRAINT `FK_webhook_totals_webhooks_webhook_id` FOREIGN KEY (`webhook_id`) REFERENCES `webhooks` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `webhook_totals` VALUES
(1,1,4,'2027-01-02 17:17:17.148680',NULL),
(1,2,1,'2027-01-02 17:17:17.148680',NULL),
(1,3,0,'2027-01-06 05:35:43.932610','2027-01-06 05:35:43.932610'),
(1,4,1,'2027-01-02 17:17:17.148680',NULL),
(1,5,1,'2027-01-02 17:17:17.148680',NULL),
(1,12,1,'2027-01-06 05:35:43.932610','2027-01-06 05:35:43.932610'),
(1,16,1,'2027-01-02 17:17:17.148680',NULL),
(1,19,1,'2027-01-02 17:17:17.148680',NULL),
(1,27,3,'2027-01-06 05:35:35.899989','2027-01-06 05:35:35.899989');
DROP TABLE IF EXISTS `webhooks`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `webhooks` (
  `id` int(11) NOT NULL AUTO_INCREMENT,
  `url` varchar(2000) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `events` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `secret` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `previous_secret` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `previous_secret_until` datetime(6) DEFAULT NULL,
  `reset_at` datetime(6) DEFAULT NULL,
  `is_paused` tinyint(1) NOT NULL,
  `is_held` tinyint(1) NOT NULL,
  `failures` int(11) NOT NULL,
  `failing_since` datetime(6) DEFAULT NULL,
  `retry_at` datetime(6) DEFAULT NULL,
  `position` bigint(20) NOT NULL,
  `ticks` bigint(20) NOT NULL,
  `start` bigint(20) NOT NULL,
  `claim` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `claimed_until` datetime(6) DEFAULT NULL,
  `accepts_redirects` tinyint(1) NOT NULL DEFAULT 0,
  `failed_id` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  `is_pause_mail_due` tinyint(1) NOT NULL DEFAULT 0,
  `skipped_id` varchar(100) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `webhooks` VALUES
(1,'http://127.0.0.1:9900/hook','product.created product.updated product.deleted product.restored product.likes_changed','whsec_HCYS2vORCeKa10U6ktZ2Rh8vq6RlnoqW5P/X+7etoU0=',NULL,NULL,NULL,0,0,7,'2027-01-06 05:35:33.930496','2027-01-06 05:37:44.713091',43,639345074325382540,21,NULL,NULL,0,'msg_1_44_8df6bb6e22929ac',0,NULL),
(2,'http://127.0.0.1:9900/bad','product.created product.updated','whsec_sugFS4zp3O4LpOpDoIqKXdLIrtvT1222VnzEwPbD8YQ=',NULL,NULL,NULL,0,0,8,'2027-01-02 17:23:42.312873','2027-01-06 05:39:32.167903',31,639345074067069200,30,NULL,NULL,1,'msg_2_32_8df68f51ca9d910',0,'msg_2_31_8df68f51ca9d910');
DROP TABLE IF EXISTS `weekly_subscriptions`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `weekly_subscriptions` (
  `user_id` int(11) NOT NULL,
  `language` varchar(10) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `culture` varchar(85) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `dashboard` varchar(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `key` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_uca1400_nopad_ai_ci NOT NULL,
  `done_until` date NOT NULL,
  `is_held` tinyint(1) NOT NULL,
  PRIMARY KEY (`user_id`),
  CONSTRAINT `FK_weekly_subscriptions_users_user_id` FOREIGN KEY (`user_id`) REFERENCES `users` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

INSERT INTO `weekly_subscriptions` VALUES
(1,'en','en-GB','https://admin.shop.test','9cca53b34d49f9f5151396557dc9d893','2026-12-27',0);
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;

