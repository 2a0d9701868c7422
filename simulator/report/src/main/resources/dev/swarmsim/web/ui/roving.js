// Makes many buttons one stop of the Tab key. The arrow keys, Home and End move between them.

/**
 * Returns the function to call after the buttons have changed. They are created with the tabindex -1.
 *
 * @param {HTMLElement} parent
 */
export function rove(parent) {
  /** @type {HTMLElement | null} */
  let stop = null;
  /** @param {HTMLElement | null} button */
  const moveStop = button => {
    if (button === stop) return;
    if (stop) stop.tabIndex = -1;
    if (button) button.tabIndex = 0;
    stop = button;
  };
  parent.addEventListener("focusin", ({target}) => target instanceof HTMLButtonElement && moveStop(target));
  parent.addEventListener("keydown", event => {
    const buttons = [...parent.querySelectorAll("button")], at = buttons.findIndex(button => button === event.target);
    const next = {ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: buttons.length - 1}[event.key];
    if (next === undefined) return;
    buttons[next]?.focus();
    event.preventDefault();
    event.stopPropagation();
  });
  return () => parent.contains(document.activeElement) || moveStop(parent.querySelector("button"));
}
