// Element helpers. Text always enters the page as text nodes, never as markup.

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name.slice(2), value);
    else if (value !== false && value != null) element.setAttribute(name, value === true ? "" : value);
  }
  return setChildren(element, ...children);
}

export const html = (tag, attributes = {}, ...children) => fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes = {}, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** Replaces the children; false, null and "" are skipped. */
export function setChildren(element, ...children) {
  element.replaceChildren(...children.flat().filter(child => child || child === 0));
  return element;
}

/** Puts existing elements in order, moving as few as possible so that the focus stays. */
export function arrange(parent, children) {
  const kept = new Set(children);
  for (const child of [...parent.children]) if (!kept.has(child)) child.remove();
  children.forEach((child, index) => {
    if (parent.children[index] !== child) parent.insertBefore(child, parent.children[index] ?? null);
  });
}

export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

const drawn = new WeakMap();

/** Returns whether these values differ from those of the last call for this element. */
export function differs(element, ...values) {
  const now = JSON.stringify(values), before = drawn.get(element);
  drawn.set(element, now);
  return now !== before;
}

export function styled(element, style) {
  Object.assign(element.style, style);
  return element;
}

/** Text for screen readers only. */
export const spoken = text => html("span", {class: "spoken"}, text);

export const icon = path => svg("svg", {class: "icon", viewBox: "0 0 16 16", "aria-hidden": "true"}, svg("path", {d: path}));
