// Finds the sections of the manual for a query. Lunr stems and ranks the words; both it and the texts are loaded at first use.
import {html} from "../ui/dom.js";

/**
 * As ManualPages.java writes it.
 *
 * @typedef {{address: string, page: string, heading: string, text: string, weight: number}} Section
 */
/** @typedef {{section: Section, excerpt: {text: string, matches: boolean}[]}} Result */

const MAX_RESULTS = 10;
const MIN_TYPO_LENGTH = 5;
const SEPARATOR = /[^\p{L}\p{N}]+/u;
/** In characters: the excerpt, and its part before the match. */
const EXCERPT = {length: 190, lead: 50};
/** Factors of a section that has the query's words in their order. */
const PHRASE = {heading: 3, text: 2};
/** Typing must stay possible while the index is built. */
const SECTIONS_PER_TURN = 40;

/** @param {string} src */
const load = src => new Promise((onload, onerror) => document.head.append(html("script", {src, onload, onerror})));

/** @param {string} text */
const wordsOf = text => text.toLowerCase().split(SEPARATOR).filter(Boolean);

export class SearchIndex {
  #lunr;
  #index;
  #sections;
  /** @type {Map<string, string>} */
  #stems = new Map();

  /** @param {string} root the way from the page to the manual's directory */
  static async load(root) {
    await Promise.all([load(`${root}lunr.js`), load(`${root}sections.js`)]);
    const {lunr, manualSections} = /** @type {{lunr?: any, manualSections: Section[]}} */ (/** @type {unknown} */ (window));
    const builder = new lunr.Builder();
    builder.tokenizer = (/** @type {string} */ text) => wordsOf(text).map(word => new lunr.Token(word));
    builder.pipeline.add(lunr.stopWordFilter, lunr.stemmer);
    builder.field("heading", {boost: 3});
    builder.field("page");
    builder.field("text", {boost: 2});
    for (const [id, section] of manualSections.entries()) {
      builder.add({id, ...section}, {boost: section.weight});
      if (id % SECTIONS_PER_TURN === 0) await new Promise(resume => setTimeout(resume));
    }
    return new SearchIndex(lunr, builder.build(), manualSections);
  }

  /**
   * @param {any} lunr the library
   * @param {any} index
   * @param {Section[]} sections
   */
  constructor(lunr, index, sections) {
    this.#lunr = lunr;
    this.#index = index;
    this.#sections = sections;
  }

  /**
   * Returns the best sections. No sign in a query has a meaning, and a word may be unfinished or mistyped.
   *
   * @param {string} query
   * @returns {Result[]}
   */
  search(query) {
    const words = wordsOf(query), phrase = words.map(word => this.#stem(word));
    const terms = new Set(words.filter(word => this.#lunr.stopWordFilter(word)).map(word => this.#stem(word)));
    const found = this.#find([...terms].map(term => ({term, isKnown: this.#find([{term, isKnown: true}]).length > 0})));
    const ranked = found.slice(0, 5 * MAX_RESULTS).map(({ref, score, matchData}) => {
      const section = this.#sections[ref], matched = new Set(Object.keys(matchData.metadata));
      const factor = phrase.length < 2 ? 1 : this.#hasPhrase(section.heading, phrase) ? PHRASE.heading : this.#hasPhrase(section.text, phrase) ? PHRASE.text : 1;
      return {section, matched, score: score * factor * Math.min(matched.size, terms.size)};
    });
    return ranked.sort((a, b) => b.score - a.score).slice(0, MAX_RESULTS)
      .map(({section, matched}) => ({section, excerpt: this.#excerpt(section.text, matched)}));
  }

  /**
   * @param {{term: string, isKnown: boolean}[]} terms an unknown one also matches its completions, and terms that differ by one letter
   * @returns {{ref: number, score: number, matchData: {metadata: object}}[]} the best first
   */
  #find(terms) {
    // Lunr answers a query without terms with everything.
    return !terms.length ? [] : this.#index.query((/** @type {any} */ query) => {
      for (const {term, isKnown} of terms) {
        query.term(isKnown ? term : `${term}*`);
        if (!isKnown && term.length >= MIN_TYPO_LENGTH) query.term(term, {editDistance: 1});
      }
    });
  }

  /** @param {string} word in lower case */
  #stem(word) {
    if (!this.#stems.has(word)) this.#stems.set(word, this.#lunr.stemmer(new this.#lunr.Token(word)).toString());
    return this.#stems.get(word) ?? word;
  }

  /** @type {(text: string, phrase: string[]) => boolean} */
  #hasPhrase = (text, phrase) => ` ${wordsOf(text).map(word => this.#stem(word)).join(" ")} `.includes(` ${phrase.join(" ")} `);

  /**
   * Returns the part of a text in which the most different terms stand closest together.
   *
   * @param {string} text
   * @param {Set<string>} terms
   */
  #excerpt(text, terms) {
    /** @param {string} word */
    const termOf = word => this.#stem(word.toLowerCase());
    const hits = [...text.matchAll(/[\p{L}\p{N}]+/gu)].filter(([word]) => terms.has(termOf(word)));
    let best = {at: 0, score: 0};
    for (const [place, {index: at}] of hits.entries()) {
      const near = hits.slice(place, place + terms.size).filter(({index}) => index < at + EXCERPT.length - EXCERPT.lead);
      const score = new Set(near.map(([word]) => termOf(word))).size - (near[near.length - 1].index - at) / EXCERPT.length;
      if (score > best.score) best = {at, score};
    }
    const start = text.lastIndexOf(" ", best.at - EXCERPT.lead) + 1, end = text.indexOf(" ", start + EXCERPT.length);
    const part = `${start ? "… " : ""}${end < 0 ? text.slice(start) : `${text.slice(start, end)}\u00a0…`}`;
    return part.split(/([\p{L}\p{N}]+)/u).map(piece => ({text: piece, matches: terms.has(termOf(piece))}));
  }
}
