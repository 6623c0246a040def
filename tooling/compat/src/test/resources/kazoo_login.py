"""Logs in with kazoo by SASL: HOSTS USER PASSWORD. Tells what came of it in one line."""
import logging
import sys

from kazoo.client import KazooClient
from kazoo.security import make_acl

hosts, user, password = sys.argv[1:4]
logging.disable(logging.CRITICAL)
client = KazooClient(
    hosts, timeout=5, sasl_options={"mechanism": "DIGEST-MD5", "username": user, "password": password}
)
try:
    client.start(timeout=15)
    path = client.create("/of-" + user, acl=[make_acl("auth", "", all=True)])
    print(client.state, path, [str(acl.id) for acl in client.get_acls(path)[0]])
except Exception as end:
    print(client.state, type(end).__name__)
finally:
    client.stop()
    client.close()
