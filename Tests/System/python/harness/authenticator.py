"""A passkey in software, with the browser's part. Unlike Chromium's in web/test, it can answer wrongly."""
import base64
import hashlib
import json
import secrets

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

PRESENT, VERIFIED, BACKED_UP, HAS_CREDENTIAL = 0x01, 0x04, 0x10, 0x40


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def cbor(value):
    def head(major, number):
        return bytes([major << 5 | number]) if number < 24 else bytes([major << 5 | 25]) + number.to_bytes(2)

    if isinstance(value, int):
        return head(0, value) if value >= 0 else head(1, -1 - value)
    if isinstance(value, dict):
        return head(5, len(value)) + b"".join(cbor(key) + cbor(item) for key, item in value.items())
    return head(2, len(value)) + value if isinstance(value, bytes) else head(3, len(value)) + value.encode()


def cose(key):
    if isinstance(key, ec.EllipticCurvePublicKey):
        point, size = key.public_numbers(), (key.key_size + 7) // 8
        return {1: 2, 3: -7, -1: 1, -2: point.x.to_bytes(size), -3: point.y.to_bytes(size)}
    if isinstance(key, rsa.RSAPublicKey):
        return {1: 3, 3: -257, -1: key.public_numbers().n.to_bytes(key.key_size // 8), -2: key.public_numbers().e.to_bytes(3)}
    return {1: 1, 3: -8, -1: 6, -2: key.public_bytes(Encoding.Raw, PublicFormat.Raw)}


class Authenticator:
    def __init__(self, key=None, flags=PRESENT | VERIFIED, without=()):
        """`without` names the fields of a new passkey that are null, as with some password managers."""
        self.without = without
        self.key, self.flags, self.id = key or ec.generate_private_key(ec.SECP256R1()), flags, secrets.token_bytes(32)
        self.handle = None

    def _respond(self, at, options, party, flags, count, rest, client):
        client = json.dumps({"challenge": options["challenge"], "origin": at.get("/auth/methods")["passkey_origin"], **client}).encode()
        data = hashlib.sha256(party.encode()).digest() + bytes([flags]) + count.to_bytes(4) + rest
        return {"clientDataJSON": encode(client), "authenticatorData": encode(data)}, data + hashlib.sha256(client).digest()

    def create(self, at, options):
        self.handle = options["user"]["id"]
        credential = bytes(16) + len(self.id).to_bytes(2) + self.id + cbor(cose(self.key.public_key()))
        fields, signed = self._respond(at, options, options["rp"]["id"], self.flags | HAS_CREDENTIAL, 0, credential, {"type": "webauthn.create"})
        key = self.key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
        attestation = cbor({"fmt": "none", "attStmt": {}, "authData": signed[:-32]})
        fields |= {"attestationObject": encode(attestation), "publicKey": encode(key), "transports": ["usb"]}
        return {"id": encode(self.id), "response": fields | dict.fromkeys(self.without)}

    def get(self, at, options, party=None, flags=None, count=0, handle=None, key=None, **client):
        fields, signed = self._respond(at, options, party or options["rpId"], flags or self.flags, count, b"", {"type": "webauthn.get", **client})
        key, scheme = key or self.key, []
        if isinstance(key, ec.EllipticCurvePrivateKey):
            scheme = [ec.ECDSA(hashes.SHA256())]
        if isinstance(key, rsa.RSAPrivateKey):
            scheme = [padding.PKCS1v15(), hashes.SHA256()]
        return {"id": encode(self.id), "response": {**fields, "signature": encode(key.sign(signed, *scheme)), "userHandle": handle or self.handle}}

    def addition(self, who, **proof):
        """The body that adds this passkey."""
        return {"name": "Key", "passkey": self.create(who, who.post("/users/@me/mfa/passkey/new", {"password": who.password, **proof}))}

    def add(self, who, **proof):
        added = who.post("/users/@me/passkeys", self.addition(who, **proof))
        self.path, self.codes = f"/users/@me/passkeys/{added['id']}", [one["code"] for one in added["backup_codes"]]
        return self

    def proof(self, who):
        """The field that confirms a change."""
        return {"passkey": self.get(who, who.post("/users/@me/mfa/passkey"))}
