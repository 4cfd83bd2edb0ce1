// Keep the version in package.json equal to that of the WebJar in daemon/pom.xml.
export * from "lit-html";
