// Walks a served swarm with dockerode: node walk.js MANAGER_PORT SPARE_PORT.
// Wants: `npm install dockerode` (or NODE_PATH to where it is), and
// `swarmsim serve --managers 3 --workers 2 --nodes 1`.
const Docker = require('dockerode');
const assert = require('assert');
const manager = new Docker({host: '127.0.0.1', port: process.argv[2]});
const spare = new Docker({host: '127.0.0.1', port: process.argv[3], version: 'v1.41'});
const kept = {};
const failed = [];
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
async function step(name, action) {
  try {
    console.log('ok   ', name, (await action()) ?? '');
  } catch (mistake) {
    failed.push(name);
    console.log('FAIL ', name, mistake.statusCode ?? '', String(mistake.message).slice(0, 300), mistake.stack?.split('\n')[1] ?? '');
  }
}
async function until(what) {
  for (let i = 0; i < 150; i++) {
    const found = await what();
    if (found) return found;
    await sleep(200);
  }
  throw new Error('did not come to pass');
}
(async () => {
  await step('ping, version, info, df', async () => {
    assert.equal(String(await manager.ping()), 'OK');
    assert.equal((await manager.info()).Swarm.LocalNodeState, 'active');
    await manager.version(); await manager.df();
  });
  await step('events stream', async () => {
    kept.events = await manager.getEvents({filters: {type: ['service']}});
    kept.seen = '';
    kept.events.on('data', (data) => { kept.seen += data; });
  });
  await step('swarm init, inspect, join tokens, leave', async () => {
    const id = await spare.swarmInit({ListenAddr: '0.0.0.0:2377', AdvertiseAddr: 'eth0', ForceNewCluster: false, Spec: {}});
    assert.equal(typeof id, 'string');
    assert((await spare.swarmInspect()).JoinTokens.Worker.startsWith('SWMTKN-1-'));
    await spare.swarmLeave({force: true});
    const tokens = (await manager.swarmInspect()).JoinTokens;
    const address = (await manager.info()).Swarm.RemoteManagers[0].Addr;
    await spare.swarmJoin({ListenAddr: '0.0.0.0:2377', RemoteAddrs: [address], JoinToken: tokens.Worker});
    await spare.swarmLeave();
  });
  await step('secret, config, network', async () => {
    kept.secret = await manager.createSecret({Name: 'js-secret', Data: Buffer.from('hush').toString('base64')});
    kept.config = await manager.createConfig({Name: 'js-config', Data: Buffer.from('tune').toString('base64')});
    kept.network = await manager.createNetwork({Name: 'js-net', Driver: 'overlay', Attachable: true});
    assert.equal((await kept.network.inspect()).Name, 'js-net');
    assert.equal((await kept.config.inspect()).Spec.Name, 'js-config');
    assert((await manager.listSecrets({filters: {name: ['js-secret']}})).length === 1);
  });
  await step('service create, list, inspect, scale, update', async () => {
    kept.service = await manager.createService({
      Name: 'js-web', TaskTemplate: {ContainerSpec: {Image: 'nginx:alpine', Args: ['sh', '-c', 'echo hi; sleep 1000']}, Networks: [{Target: 'js-net'}]},
      Mode: {Replicated: {Replicas: 2}}, EndpointSpec: {Ports: [{Protocol: 'tcp', TargetPort: 80, PublishedPort: 8097}]}});
    await until(async () => (await manager.listTasks({filters: {service: ['js-web'], 'desired-state': ['running']}})).filter((t) => t.Status.State === 'running').length === 2);
    const read = await kept.service.inspect();
    const spec = read.Spec;
    spec.Mode.Replicated.Replicas = 3;
    await kept.service.update({version: read.Version.Index, ...spec});
    await until(async () => (await manager.listTasks({filters: {service: ['js-web']}})).filter((t) => t.Status.State === 'running').length === 3);
    assert((await manager.listServices({filters: {name: ['js-web']}, status: true}))[0].ServiceStatus.RunningTasks === 3);
  });
  await step('service logs, demultiplexed', async () => {
    const logs = await kept.service.logs({stdout: true, stderr: true, follow: false});
    assert(String(logs).includes('hi'), String(logs));
    const live = await kept.service.logs({stdout: true, follow: true});
    await new Promise((done, fail) => {
      const {PassThrough} = require('stream');
      const out = new PassThrough();
      manager.modem.demuxStream(live, out, out);
      out.on('data', (data) => { live.destroy(); String(data).startsWith('hi') ? done() : fail(new Error(String(data))); });
    });
  });
  await step('node update', async () => {
    const node = manager.getNode((await manager.listNodes({filters: {role: ['worker']}}))[0].ID);
    const read = await node.inspect();
    await node.update({version: read.Version.Index, ...read.Spec, Availability: 'drain'});
    const again = await node.inspect();
    assert.equal(again.Spec.Availability, 'drain');
    await node.update({version: again.Version.Index, ...again.Spec, Availability: 'active'});
  });
  await step('task', async () => {
    const task = (await manager.listTasks())[0];
    assert.equal((await manager.getTask(task.ID).inspect()).ID, task.ID);
  });
  await step('pull, with progress', async () => {
    const stream = await spare.pull('redis:7');
    const steps = await new Promise((done, fail) => spare.modem.followProgress(stream, (e, all) => e ? fail(e) : done(all)));
    assert(steps.at(-1).status.startsWith('Status: '), JSON.stringify(steps));
    assert.equal((await spare.getImage('redis:7').inspect()).RepoTags[0], 'redis:7');
  });
  await step('run, attached', async () => {
    const {PassThrough} = require('stream');
    const out = new PassThrough();
    let text = '';
    out.on('data', (data) => { text += data; });
    const [result, container] = await spare.run('redis:7', ['sh', '-c', 'echo one; exit 4'], out, {HostConfig: {}, Tty: true});
    assert.equal(result.StatusCode, 4);
    await sleep(300);
    assert(text.includes('one'), text);
    await container.remove();
  });
  await step('container life', async () => {
    const container = await spare.createContainer({Image: 'redis:7', name: 'js-own', Labels: {a: 'b'}, ExposedPorts: {'80/tcp': {}}, HostConfig: {PortBindings: {'80/tcp': [{HostPort: '8071'}]}}});
    await container.start();
    assert((await container.inspect()).State.Running);
    await container.stats({stream: false}); await container.top(); await container.changes();
    await container.restart({t: 1}); await container.stop({t: 1});
    try { await container.stop(); throw new Error('stopped twice'); } catch (e) { assert.equal(e.statusCode, 304); }
    assert((await spare.listContainers({all: true, filters: {label: ['a=b']}})).length === 1);
    await container.remove({force: true, v: true});
    try { await container.inspect(); throw new Error('there'); } catch (e) { assert.equal(e.statusCode, 404); }
  });
  await step('volumes, prune', async () => {
    const volume = await spare.createVolume({Name: 'js-vol'});
    const inspected = volume.inspect ? await volume.inspect() : volume;
    assert.equal(inspected.Name, 'js-vol');
    await spare.getVolume('js-vol').remove();
    await spare.pruneContainers(); await spare.pruneImages(); await spare.pruneVolumes(); await spare.pruneNetworks();
  });
  await step('removals', async () => {
    await kept.service.remove(); await sleep(1500);
    await kept.secret.remove(); await kept.config.remove(); await until(async () => { try { await kept.network.remove(); return true; } catch (e) { if (e.statusCode !== 400) throw e; return false; } });
  });
  await step('events seen', async () => {
    kept.events.destroy();
    const lines = kept.seen.trim().split('\n').map(JSON.parse);
    assert(lines.length >= 3 && lines.every((l) => l.Type === 'service'));
    return lines.map((l) => l.Action).join(' ');
  });
  console.log(failed.length, 'failed:', failed);
  process.exit(failed.length ? 1 : 0);
})();
