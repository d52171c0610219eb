"""Runs the scripts that an operator uses on a laptop, in a copy of the sources. Run it with deploy/ci/test-scripts."""

import base64
import hashlib
import json
import os
import re
import shutil
import ssl
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCRIPTS = [
    "deploy/make-secrets",
    "deploy/list-services",
    "deploy/backup",
    "deploy/restore",
    "deploy/images/build",
    "deploy/images/names.sh",
    *(f"deploy/ci/{name}" for name in "backup cluster.sh deploy install migrate render rollback smoke-test standalone.sh".split()),
    "run",
    "test",
    *(f"eng/{name}" for name in "build-if-changed dotnet install-servers start-apphost test-report.sh version".split()),
]
NOT_ON_MACOS = [
    r"\b(declare|local) -[a-z]*[Agn]",
    r"\b(mapfile|readarray|coproc|sha256sum|nproc|tac)\b",
    r"\$\{[^}]*(,,|\^\^|@[QEU]|\[-1\])\}",
    r"&>>|\|&|;;&|\[\[? -v |\bwait -n|inherit_errexit|exec \{",
    r"\b(mktemp( -d)? -p|stat -c|date( -u)? -d|sed -E?i|grep -[a-zA-Z]*P|base64 -w|realpath -|cp --|head -n -)",
    r"-(keyout|out) - ",
]


class ScriptsTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="my shop "))
        self.addCleanup(shutil.rmtree, self.folder)
        names = subprocess.check_output(["git", "ls-files", "--cached", "--others", "--exclude-standard", "deploy", "eng"], cwd=ROOT, text=True)
        for name in filter(lambda name: (ROOT / name).is_file(), names.splitlines()):
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.folder / name)
        self.secrets = self.folder / "deploy/secrets"

    def run_script(self, name: str, *arguments: str, **variables: str) -> str:
        environment = {"PATH": f"{self.folder}/programs:{os.environ['PATH']}", "HOME": str(self.folder), **variables}
        result = subprocess.run([self.folder / "deploy" / name, *arguments], env=environment, capture_output=True, text=True, timeout=300)
        if result.returncode != 0:
            raise ChildProcessError(result.stderr)
        return result.stdout

    def replace_program(self, name: str, script: str) -> None:
        program = self.folder / "programs" / name
        program.parent.mkdir(exist_ok=True)
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)

    def build(self, **variables: str) -> str:
        """Returns the registry and the prefix that the SDK gets."""
        self.replace_program("dotnet", '[ "$1" != publish ] || echo "$@" >"$HOME/published"')
        self.run_script("images/build", "main-api", **{"VERSION": "1.4.0", **variables})
        return " ".join(re.findall(r"-p:Container(?:Registry|RepositoryPrefix)=(\S*)", (self.folder / "published").read_text()))

    def assert_secrets_work(self) -> None:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(self.secrets / "keys.pem")
        for name in ("maindb", "admindb", "mysql-root-password", "main-messaging", "admin-messaging", "internal-secret", "admin-password"):
            self.assertRegex((self.secrets / name).read_text(), "[0-9a-f]{48}")
        for user in json.loads((self.secrets / "messaging-definitions.json").read_text())["users"]:
            password = re.split(b"[:@]", (self.secrets / f"{user['name']}-messaging").read_bytes())[2]
            salted = base64.b64decode(user["password_hash"])
            self.assertEqual(hashlib.sha256(salted[:4] + password).digest(), salted[4:])

    def test_the_scripts_use_nothing_that_macos_lacks(self) -> None:
        for name in SCRIPTS:
            subprocess.run(["bash", "-n", ROOT / name], check=True)
            code = [line for line in (ROOT / name).read_text().splitlines() if not line.lstrip().startswith("#")]
            self.assertEqual([], [line for line in code if re.search("|".join(NOT_ON_MACOS), line)], name)

    def test_the_secrets_work_and_stay(self) -> None:
        self.run_script("make-secrets")
        self.assert_secrets_work()

        printed = json.loads(self.run_script("make-secrets", "amqps://broker.example:5671"))
        self.assertEqual((self.secrets / "keys.pem").read_text().strip(), printed["keys-pem"])
        self.assertEqual((self.secrets / "messaging-definitions.json").read_text().strip(), printed["messaging-definitions"])
        self.assertEqual("", self.run_script("make-secrets"))

    def test_a_failing_openssl_leaves_no_part_of_a_secret(self) -> None:
        openssl = shutil.which("openssl")
        for command in ("rand", "dgst", "req"):
            with self.subTest(command):
                shutil.rmtree(self.secrets, ignore_errors=True)
                self.replace_program("openssl", f'[ "$1" != {command} ] && exec "{openssl}" "$@"')
                self.assertRaisesRegex(ChildProcessError, "can't be generated", self.run_script, "make-secrets")
                self.assertEqual([], list(self.secrets.glob("*.new")))

                (self.folder / "programs/openssl").unlink()
                self.run_script("make-secrets")
                self.assert_secrets_work()

    def list_service(self, line: str) -> None:
        (self.folder / "deploy/services.txt").write_text((ROOT / "deploy/services.txt").read_text() + line)

    def test_a_listed_service_gets_an_image_and_accounts_in_an_existing_installation(self) -> None:
        self.run_script("make-secrets")
        self.list_service("stock-level team/Stock.Level/\r\n")
        (self.folder / "team/Stock.Level").mkdir(parents=True)
        (self.folder / "team/Stock.Level/broker.json").write_text('{"password_hash": "{stock-level-password-hash}"}')
        self.replace_program("dotnet", 'echo "$@" >>"$HOME/calls"')

        created = self.run_script("make-secrets").replace("deploy/secrets/stock-level", "").split()
        self.run_script("images/build", VERSION="1")

        self.assertEqual(["db", "-accounts.sql", "-messaging", "-definitions.json"], created)
        self.assertIn("ON `stock-leveldb`.* TO 'stock-leveldb'", (self.secrets / "stock-level-accounts.sql").read_text())
        self.assertRegex((self.secrets / "stock-level-definitions.json").read_text(), '"[A-Za-z0-9+/]{48}"')
        self.assertIn("CycloneDX team/Stock.Level/Stock.Level.csproj", (self.folder / "calls").read_text())

    def test_a_wrong_line_of_the_list_is_named(self) -> None:
        for line in ("Stock team/Stock", "stock", "stock team/Stock.Level", "stock.level team/Stock", "stock team/My Stock", "main team/Main", "main-api team/Api"):
            with self.subTest(line):
                self.list_service(line)
                self.assertRaisesRegex(ChildProcessError, re.escape(f"'{line.split()[0]}"), self.run_script, "make-secrets")
                self.assertFalse(self.secrets.exists())

    def test_images_can_be_below_an_account(self) -> None:
        self.assertEqual("localhost/productplatform/", self.build())
        self.assertEqual("Registry.example:5000 productplatform/", self.build(REGISTRY="Registry.example:5000"))
        self.assertEqual("registry.example pottery/web/productplatform/", self.build(REGISTRY="registry.example/pottery/web"))
        self.assertEqual("registry.example pottery/shop-", self.build(REGISTRY="registry.example/pottery", IMAGE_PREFIX="shop-"))
        self.assertEqual("registry.example pottery/", self.build(REGISTRY="registry.example/pottery", IMAGE_PREFIX=""))

    def test_a_wrong_name_is_refused_before_the_build(self) -> None:
        wrong = {
            "REGISTRY": ("https://registry.example", "registry.example/Pottery", "registry.example/", "registry.example/a b"),
            "IMAGE_PREFIX": ("Shop/", "/shop/", "shop//"),
            "VERSION": ("1.4.0+abc", "feature/mugs"),
        }
        for name, values in wrong.items():
            for value in values:
                self.assertRaisesRegex(ChildProcessError, re.escape(f"{name} is '{value}'."), self.build, **{name: value})
        self.assertFalse((self.folder / "published").exists())

    @unittest.skipUnless(shutil.which("kubectl") or os.environ.get("REQUIRE_DEPLOY_TESTS"), "kubectl is not installed")
    def test_the_manifests_have_the_names_of_the_build(self) -> None:
        manifests = self.run_script("ci/render", "standalone/migrate", REGISTRY="registry.example/pottery", IMAGE_PREFIX="shop-", VERSION="1")
        self.assertIn("image: registry.example/pottery/shop-main-worker:1\n", manifests)


if __name__ == "__main__":
    unittest.main()
