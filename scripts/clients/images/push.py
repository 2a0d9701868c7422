"""Builds, saves, loads and pushes with the Python SDK. Started by run.sh."""
import io

import docker

client = docker.from_env()
image, _ = client.images.build(path="app", tag="m1:5000/python:1", buildargs={"CLIENT": "python"})
assert client.images.load(b"".join(image.save()))[0].id == image.id
client.login("ci", "secret", registry="m1:5000")
for line in client.images.push("m1:5000/python", "1", stream=True, decode=True):
    assert "error" not in line, line
try:
    client.images.build(fileobj=io.BytesIO(b"FROM alpine\nRUN exit 3"))
    raise AssertionError("a failing RUN built an image")
except docker.errors.BuildError as error:
    assert "non-zero code: 3" in str(error), error
