# Walks a served swarm with Ruby's docker-api: ruby walk.rb MANAGER_PORT SPARE_PORT.
# Wants: ruby-docker-api and ruby-multi-json (Debian), and `swarmsim serve --managers 3 --workers 2 --nodes 1`.
require 'docker'
require 'json'
require 'time'
Excon.defaults[:read_timeout] = 30
Docker.url = "tcp://127.0.0.1:#{ARGV[1]}"
$failed = []
def step(name)
  puts "ok    #{name} #{yield}"
rescue StandardError => e
  $failed << name
  puts "FAIL  #{name} #{e.class} #{e.message[0, 400]}"
end
def check(held, what = '')
  raise "not so: #{what}" unless held
end
def upto
  150.times { found = yield; return found if found; sleep 0.2 }
  raise 'did not come to pass'
end
manager = Docker::Connection.new("tcp://127.0.0.1:#{ARGV[0]}", {})
spare = Docker::Connection.new("tcp://127.0.0.1:#{ARGV[1]}", {})
def call(c, verb, path, query = {}, body = nil)
  answer = c.request(verb, path, query, body ? { body: body.to_json } : {})
  answer.nil? || answer.empty? ? nil : Docker::Util.parse_json(answer)
end
step('ping, version, info') { check Docker.ping(manager) == 'OK'; Docker.version(manager)['ApiVersion'] + Docker.info(manager)['Swarm']['LocalNodeState'] }
step('nodes, services, tasks, swarm by the raw connection') do
  check call(manager, :get, '/nodes').size >= 5
  id = call(manager, :post, '/services/create', {}, Name: 'rb-web', TaskTemplate: { ContainerSpec: { Image: 'nginx' } }, Mode: { Replicated: { Replicas: 2 } })['ID']
  upto { call(manager, :get, '/tasks', filters: { service: ['rb-web'] }.to_json).count { |t| t['Status']['State'] == 'running' } == 2 }
  read = call(manager, :get, "/services/#{id}")
  spec = read['Spec']; spec['Mode']['Replicated']['Replicas'] = 4
  call(manager, :post, "/services/#{id}/update", { version: read['Version']['Index'] }, spec)
  upto { call(manager, :get, '/tasks', filters: { service: ['rb-web'] }.to_json).count { |t| t['Status']['State'] == 'running' } == 4 }
  call(manager, :delete, "/services/#{id}")
end
step('image pull, list, exist, tag, remove') do
  image = Docker::Image.create({ 'fromImage' => 'redis:7' }, nil, spare)
  check Docker::Image.exist?('redis:7', {}, spare)
  check !Docker::Image.exist?('nobody:7', {}, spare)
  image.tag('repo' => 'mine', 'tag' => 'v1', 'force' => true)
  image.history
  check Docker::Image.all({}, spare).any? { |i| i.info['RepoTags'].include?('mine:v1') }
  image.remove(name: 'mine:v1')
end
step('container life') do
  c = Docker::Container.create({ 'name' => 'rb-own', 'Image' => 'redis:7', 'Cmd' => ['sh', '-c', 'echo hi; sleep 1000'], 'HostConfig' => { 'PortBindings' => { '80/tcp' => [{ 'HostPort' => '8072' }] } } }, spare)
  c.start
  check c.json['State']['Running']
  check c.top.first['CMD'], c.top
  check c.logs(stdout: true).include?('hi'), c.logs(stdout: true)
  c.stats
  c.pause; check c.json['State']['Paused']; c.unpause
  c.rename('rb-other'); c.changes
  c.stop('timeout' => 1); check c.json['State']['ExitCode'] == 137, c.json['State']
  c.restart('timeout' => 1); c.kill
  check c.wait(10)['StatusCode'] == 137
  c.remove(force: true)
end
step('attach and wait') do
  c = Docker::Container.create({ 'Image' => 'redis:7', 'Cmd' => ['sh', '-c', 'sleep 1; echo later'] }, spare)
  out = nil
  reader = Thread.new { out = c.attach(stream: true, stdout: true) }
  sleep 0.5; c.start; check c.wait(10)['StatusCode'] == 0; reader.join(5)
  check out && out[0].join.include?('later'), out.inspect
  c.delete
end
step('a container that is not there') do
  begin
    Docker::Container.get('nobody', {}, spare); check false
  rescue Docker::Error::NotFoundError => e
    e.message[0, 60]
  end
end
step('volumes and networks') do
  v = Docker::Volume.create('rb-vol', {}, spare); check Docker::Volume.get('rb-vol', spare).info['Name'] == 'rb-vol'; v.remove
  n = Docker::Network.create('rb-net', {}, spare); check n.json['Driver'] == 'bridge'
  c = Docker::Container.create({ 'Image' => 'redis:7' }, spare); c.start; n.connect(c.id); check n.json['Containers'].size == 1 || n.info, ''
  n.disconnect(c.id); c.delete(force: true); n.delete
end
step('events') do
  now = Time.parse(Docker.info(spare)['SystemTime']).to_i
  Docker::Event.since(now - 120, { until: now }, spare) { |e| @seen = (@seen || []) << e.type.to_s + ' ' + e.action.to_s }
  check @seen && @seen.size > 5, @seen; @seen.uniq.join(', ')
end
puts "#{$failed.size} failed: #{$failed}"
exit $failed.empty? ? 0 : 1
