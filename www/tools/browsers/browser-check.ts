// Replaces the page with advice if the browser cannot run it. This classic script runs before the
// page's own, in index.html and in zablab.html. Nothing lowers its syntax, so it must stay ES5.
/* eslint-disable no-var */

/** plugin.ts fills this in from supported.ts. */
declare var REQUIREMENT: Record<"en" | "zh-CN", string>;

(function (): void {
  var TEXTS = {
    en: {
      title: "Zablab cannot start in this browser",
      advice:
        "Update this browser, or open the page in another one. In an app such as WeChat, choose “Open in browser”.",
    },
    "zh-CN": {
      title: "Zablab无法在这个浏览器中启动",
      advice:
        "请升级或更换浏览器。在微信、QQ里，请选择“在浏览器打开”；在360等双核浏览器里，请切换到极速模式。",
    },
  };

  if (isSupported()) return;
  // The page's scripts do not start if they find this attribute.
  document.documentElement.setAttribute("data-unsupported", "");
  if (document.body) showAdvice();
  else document.addEventListener("DOMContentLoaded", showAdvice);

  /** Tests the newest features that the page needs. The browser's name says little about its engine. */
  function isSupported(): boolean {
    try {
      var functions: unknown[] = [
        Array.prototype.at,
        Array.prototype.findLast,
        Array.prototype.findLastIndex,
        String.prototype.at,
        String.prototype.replaceAll,
        Object.hasOwn,
        structuredClone,
        AbortSignal.timeout,
        DecompressionStream,
        Element.prototype.replaceChildren,
        HTMLDialogElement.prototype.showModal,
        WebAssembly.instantiate,
      ];
      return (
        functions.every(isFunction) &&
        new RegExp("(?<=a)b").test("ab") &&
        CSS.supports("height", "1dvh") &&
        CSS.supports("container-type", "size") &&
        hasModuleWorkers()
      );
      // eslint-disable-next-line @typescript-eslint/no-unused-vars -- ES5 requires the binding.
    } catch (missingFeature) {
      return false;
    }
  }

  function isFunction(value: unknown): boolean {
    return typeof value === "function";
  }

  /** A browser that has module workers reads the option `type`. Throwing there starts no worker. */
  function hasModuleWorkers(): boolean {
    var typeWasRead = new Error("the browser read the worker's type");
    var options = {
      get type(): never {
        throw typeWasRead;
      },
    };
    try {
      new Worker("data:,", options).terminate();
      return false;
    } catch (error) {
      return error === typeWasRead;
    }
  }

  function showAdvice(): void {
    var language = wantedLanguage();
    var main = document.createElement("main");
    main.setAttribute("role", "alert");
    main.style.cssText =
      "display:block;max-width:36em;margin:0 auto;padding:15vh 1em 1em;font:16px/1.6 sans-serif";
    addText(main, "h1", TEXTS[language].title).style.fontSize = "1.5em";
    addText(main, "p", REQUIREMENT[language]);
    addText(main, "p", TEXTS[language].advice);

    document.documentElement.lang = language;
    document.body.textContent = "";
    document.body.appendChild(main);
  }

  function addText(parent: HTMLElement, tag: string, text: string): HTMLElement {
    var element = parent.appendChild(document.createElement(tag));
    element.textContent = text;
    element.style.margin = "0 0 1em";
    return element;
  }

  /** Uses the order of src/i18n/language.ts: the URL, the stored choice, the browser's languages. */
  function wantedLanguage(): "en" | "zh-CN" {
    var inUrl = /[?&]lang=(en|zh)/i.exec(location.search + location.hash);
    var ofBrowser = navigator.languages || [navigator.language];
    var tags = [inUrl ? inUrl[1] : "", storedLanguage()].concat(ofBrowser);
    var first = /,(en|zh)(?![a-z])/.exec("," + tags.join(",").toLowerCase());
    return first && first[1] === "zh" ? "zh-CN" : "en";
  }

  function storedLanguage(): string {
    try {
      return localStorage.getItem("zablab.lang") || "";
      // eslint-disable-next-line @typescript-eslint/no-unused-vars -- ES5 requires the binding.
    } catch (blocked) {
      return "";
    }
  }
})();
