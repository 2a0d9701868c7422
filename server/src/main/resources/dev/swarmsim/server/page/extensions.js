// Parts of the page that build on the stage. Each is a function that receives the LivePage.

export const EXTENSIONS = [
];
