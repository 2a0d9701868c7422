// Objects that the controllers create for a Website. This module has no planted bug.
import {DEPLOYMENTS, ensure, request} from "./kube.mjs";

/** @typedef {import("./kube.mjs").Resource} Resource */

/**
 * Returns the metadata of an object that has the website's name and is deleted with it.
 * @param {Resource} website
 */
export function ownedBy({metadata: {name, uid}}) {
  return {name, labels: {website: name}, ownerReferences: [{apiVersion: "example.com/v1", kind: "Website", name, uid}]};
}

/** @param {Resource} website */
export function secretOf(website) {
  return {apiVersion: "v1", kind: "Secret", metadata: ownedBy(website), stringData: {user: website.metadata.name}};
}

/** @param {Resource} website */
export function configMapOf(website) {
  return {apiVersion: "v1", kind: "ConfigMap", metadata: ownedBy(website), data: {host: `${website.metadata.name}.example.com`}};
}

/** @param {Resource} website */
export function serviceOf(website) {
  const metadata = ownedBy(website);
  return {apiVersion: "v1", kind: "Service", metadata, spec: {selector: metadata.labels, ports: [{port: 80}]}};
}

/** @param {Resource} website */
export function deploymentOf(website) {
  const metadata = ownedBy(website);
  const template = {metadata: {labels: metadata.labels}, spec: {containers: [{name: "web", image: "nginx"}]}};
  const spec = {replicas: website.spec.replicas, selector: {matchLabels: metadata.labels}, template};
  return {apiVersion: "apps/v1", kind: "Deployment", metadata, spec};
}

/**
 * Creates or scales the website's deployment.
 * @param {Resource} website
 */
export async function deploy(website) {
  const {replicas} = website.spec;
  const deployment = await ensure(DEPLOYMENTS, deploymentOf(website));
  if (deployment.spec.replicas !== replicas) await request("PATCH", `${DEPLOYMENTS}/${website.metadata.name}`, {spec: {replicas}});
}
