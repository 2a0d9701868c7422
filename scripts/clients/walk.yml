# Walks a served swarm with Ansible's community.docker: ansible-playbook -e manager=PORT -e spare=PORT walk.yml
# Wants: ansible, python3-docker and python3-jsondiff (Debian), the docker command, and
# `swarmsim serve --managers 3 --workers 2 --nodes 1`.
- hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: /usr/bin/python3
  tasks:
    - {name: swarm info, community.docker.docker_swarm_info: {docker_host: "tcp://127.0.0.1:{{ manager }}", nodes: true, services: true, tasks: true, unlock_key: false}, register: info}
    - {name: active, assert: {that: ["info.docker_swarm_active", "info.docker_swarm_manager", "info.nodes | length >= 5"]}}
    - {name: init, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: present, advertise_addr: eth0}, register: begun}
    - {name: init again, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: present, advertise_addr: eth0}, register: again}
    - {name: idempotent init, assert: {that: ["begun is changed", "again is not changed"]}}
    - {name: update, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: present, task_history_retention_limit: 3, dispatcher_heartbeat_period: 6000000000}, register: updated}
    - {name: rotate, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: present, rotate_worker_token: true}}
    - {name: leave, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: absent, force: true}}
    - {name: join, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: join, advertise_addr: eth0, join_token: "{{ info.swarm_facts.JoinTokens.Worker }}", remote_addrs: ["{{ (info.nodes | selectattr('ManagerStatus', 'equalto', 'Leader') | first).Hostname }}:2377"]}}
    - {name: leave again, community.docker.docker_swarm: {docker_host: "tcp://127.0.0.1:{{ spare }}", state: absent, force: true}}
    - {name: node info, community.docker.docker_node_info: {docker_host: "tcp://127.0.0.1:{{ manager }}"}, register: nodes}
    - {name: node drain, community.docker.docker_node: {docker_host: "tcp://127.0.0.1:{{ manager }}", hostname: w1, availability: drain, labels: {zone: a}}, register: drained}
    - {name: node drain again, community.docker.docker_node: {docker_host: "tcp://127.0.0.1:{{ manager }}", hostname: w1, availability: drain, labels: {zone: a}}, register: drained2}
    - {name: idempotent drain, assert: {that: ["drained is changed", "drained2 is not changed"]}}
    - {name: node active, community.docker.docker_node: {docker_host: "tcp://127.0.0.1:{{ manager }}", hostname: w1, availability: active, labels_state: replace}}
    - {name: network, community.docker.docker_network: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-net, driver: overlay, attachable: true, ipam_config: [{subnet: 10.88.0.0/24}]}, register: net}
    - {name: network again, community.docker.docker_network: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-net, driver: overlay, attachable: true, ipam_config: [{subnet: 10.88.0.0/24}]}, register: net2}
    - {name: secret, community.docker.docker_secret: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-secret, data: hush}}
    - {name: secret again, community.docker.docker_secret: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-secret, data: hush}, register: secret2}
    - {name: config, community.docker.docker_config: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-config, data: tune}}
    - {name: config again, community.docker.docker_config: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-config, data: tune}, register: config2}
    - {name: service, community.docker.docker_swarm_service: &service {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-web, image: "nginx:alpine", replicas: 3, networks: [ans-net], secrets: [{secret_name: ans-secret}], configs: [{config_name: ans-config, filename: /c}], publish: [{published_port: 8096, target_port: 80}], env: {A: b}, labels: {l: m}, limits: {cpus: 0.5, memory: 50M}, restart_config: {condition: any, delay: 5s}, update_config: {parallelism: 2, delay: 1s, order: start-first}, healthcheck: {test: ["CMD", "true"], interval: 5s}, placement: {constraints: ["node.role == worker"]}}, register: made}
    - {name: service again, community.docker.docker_swarm_service: *service, register: made2}
    - {name: idempotent, assert: {that: ["made is changed", "made2 is not changed", "net2 is not changed", "secret2 is not changed", "config2 is not changed"]}}
    - {name: scaled, community.docker.docker_swarm_service: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-web, image: "nginx:alpine", replicas: 5, networks: [ans-net]}}
    - {name: service info, community.docker.docker_swarm_service_info: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-web}, register: service}
    - {name: there, assert: {that: ["service.exists", "service.service.Spec.Mode.Replicated.Replicas == 5"]}}
    - {name: service gone, community.docker.docker_swarm_service: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-web, state: absent}}
    - {name: secret gone, community.docker.docker_secret: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-secret, state: absent}}
    - {name: config gone, community.docker.docker_config: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-config, state: absent}}
    - {name: network gone, community.docker.docker_network: {docker_host: "tcp://127.0.0.1:{{ manager }}", name: ans-net, state: absent}, register: gone, until: gone is succeeded, retries: 10, delay: 1}
    - {name: stack, community.docker.docker_stack: {name: ansst, compose: [{version: "3.8", services: {web: {image: nginx, deploy: {replicas: 2}}}}]}, environment: {DOCKER_HOST: "tcp://127.0.0.1:{{ manager }}"}}
    - {name: stack gone, community.docker.docker_stack: {name: ansst, state: absent}, environment: {DOCKER_HOST: "tcp://127.0.0.1:{{ manager }}"}}
    - {name: image, community.docker.docker_image: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: "redis:7", source: pull}}
    - {name: container, community.docker.docker_container: &own {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-own, image: "redis:7", state: started, ports: ["8073:80"], env: {A: b}, labels: {a: b}, restart_policy: always, volumes: ["ansvol:/data"], memory: 64M}, register: own}
    - {name: container again, community.docker.docker_container: *own, register: own2}
    - {name: idempotent container, assert: {that: ["own is changed", "own2 is not changed"]}}
    - {name: container stopped, community.docker.docker_container: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-own, state: stopped, stop_timeout: 1}}
    - {name: container info, community.docker.docker_container_info: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-own}}
    - {name: container gone, community.docker.docker_container: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-own, state: absent}}
    - {name: volume, community.docker.docker_volume: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-vol2}}
    - {name: volume gone, community.docker.docker_volume: {docker_host: "tcp://127.0.0.1:{{ spare }}", name: ans-vol2, state: absent}}
    - {name: host info, community.docker.docker_host_info: {docker_host: "tcp://127.0.0.1:{{ spare }}", containers: true, images: true, networks: true, volumes: true, disk_usage: true}}
    - {name: prune, community.docker.docker_prune: {docker_host: "tcp://127.0.0.1:{{ spare }}", containers: true, images: true, networks: true, volumes: true, builder_cache: true}}
