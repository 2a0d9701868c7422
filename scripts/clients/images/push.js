// Builds and pushes with dockerode. Started by run.sh.
const assert = require('node:assert');
const Docker = require('dockerode');

const docker = new Docker();
const name = 'm1:5000/dockerode:1';

async function follow(stream) {
  const lines = await new Promise((resolve, reject) =>
    docker.modem.followProgress(stream, (error, all) => (error ? reject(error) : resolve(all))));
  assert.deepEqual(lines.filter((line) => line.error), []);
}

async function main() {
  const context = { context: 'app', src: ['Dockerfile', 'index.html'] };
  await follow(await docker.buildImage(context, { t: name, buildargs: { CLIENT: 'dockerode' } }));
  await follow(await docker.getImage(name).push({ authconfig: { username: 'ci', password: 'secret' } }));
}

main();
