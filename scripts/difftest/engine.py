"""Client for the API of one Engine."""
import http.client
import json
import os
import socket
import subprocess
import urllib.parse
from dataclasses import dataclass

API = "/v1.41"
TIMEOUT_SECONDS = 60


class Failure(Exception):
    """The test cannot continue. The message says why."""


@dataclass
class Response:
    status: int
    content: bytes

    @property
    def ok(self):
        return self.status < 300

    @property
    def json(self):
        return json.loads(self.content)

    @property
    def outcome(self):
        """Returns the status, and the message of an error."""
        if self.status < 400:
            return str(self.status)
        try:
            return f"{self.status} {self.json['message'].strip()}"
        except ValueError:
            return f"{self.status} {self.content.decode(errors='replace').strip()}"


class Engine:
    def __init__(self, address):
        self.address = address
        self.url = urllib.parse.urlsplit(address)
        if not (self.url.scheme == "unix" or self.url.scheme == "tcp" and self.url.port):
            raise Failure(f"{address}: expected unix:///PATH or tcp://HOST:PORT")

    def connect(self):
        """Returns a new socket, for a request that takes over its connection."""
        if self.url.scheme == "tcp":
            return socket.create_connection((self.url.hostname, self.url.port), TIMEOUT_SECONDS)
        connection = socket.socket(socket.AF_UNIX)
        connection.settimeout(TIMEOUT_SECONDS)
        connection.connect(self.url.path)
        return connection

    def request(self, method, path, body=None, **query):
        """Sends bytes as an archive and any other body as JSON; a dict in the query is JSON too."""
        query = {key: json.dumps(value) if isinstance(value, dict) else value for key, value in query.items()}
        target = API + urllib.parse.quote(path) + ("?" + urllib.parse.urlencode(query) if query else "")
        archive = isinstance(body, bytes)
        content = body if archive or body is None else json.dumps(body).encode()
        connection = http.client.HTTPConnection("docker")
        try:
            connection.sock = self.connect()
            connection.request(method, target, content, {"Content-Type": f"application/{'x-tar' if archive else 'json'}"})
            response = connection.getresponse()
            return Response(response.status, response.read())
        except (OSError, http.client.HTTPException) as error:
            raise Failure(f"{self.address}: no response to {method} {path}: {error}") from error
        finally:
            connection.close()

    def get(self, path, **query):
        """Returns the JSON of a request that must succeed."""
        response = self.request("GET", path, **query)
        if not response.ok:
            raise Failure(f"{self.address}: GET {path}: {response.outcome}")
        return response.json

    def post(self, path, body=None, **query):
        return self.request("POST", path, body, **query)

    def delete(self, path, **query):
        return self.request("DELETE", path, **query)

    def docker(self, *words, env=None, **options):
        """Runs the docker command against this Engine, whatever the environment names."""
        inherited = {key: value for key, value in os.environ.items() if not key.startswith("DOCKER_")}
        return subprocess.run(["docker", "-H", self.address, *words], env=inherited | (env or {}),
                              capture_output=True, text=True, timeout=2 * TIMEOUT_SECONDS, **options)
