// Parts of the page that build on the stage. Each is a function that receives the LivePage.
import {installLessons} from "./lesson-live.js";

export const EXTENSIONS = [
  installLessons,
];
