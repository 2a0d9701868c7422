// The revisions of a snapshot, of the store and of its caches, on a line from the oldest to the newest.
/** @import {State} from "../model/types.js" */
import {differs, html, setChildren} from "../ui/dom.js";
import {term} from "../ui/glossary.js";

export class Revisions {
  element = html("div", {class: "revisions"});

  /** @param {State} state */
  draw({revisions, words}) {
    this.element.hidden = !revisions;
    if (!revisions || !differs(this.element, revisions)) return;
    const {snapshot, store, stale, cached} = revisions;
    const marks = [
      ...snapshot ? [{look: "snapshot", label: "snapshot", revision: snapshot[1], title: snapshot[0]}] : [],
      {look: "store", label: stale.length ? words.store : `${words.store} and caches`, revision: store, title: "The newest write"},
      ...stale.length ? [{look: "stale", label: "stale caches", revision: cached, title: stale.join(", ")}] : [],
    ].sort((a, b) => a.revision - b.revision);
    setChildren(this.element, html("span", {}, term(`${words.store} revision`, "Revision")), html("ol", {},
      marks.map(({look, label, revision, title}) => html("li", {class: `at-${look}`, title}, html("b", {}, revision.toLocaleString("en")), " ", label))));
  }
}
