export const en = {
  branding: "Branding",
  purpose:
    "The header, the sign-in page and the pages of links show this name, logo and colour, unless a tenant has its own. Give each cluster its own name, such as “Coffer Frankfurt”.",
  purposeOfTenant:
    "The tenant's people see this name, logo and colour. So do the recipients of its links and the visitors of its host names.",
  hosts: "Host names",
  editHosts: "Edit the host names",
  hostsHint: "Separate the names by commas. Give the tenant only names that belong to it, and never your own.",
  noHosts: "None. The provider assigns them.",
  editBranding: "Edit the branding",
  productName: "Product name",
  accent: "Accent colour",
  accentHint: "Very light and very dark colours are adjusted, so that text stays readable.",
  accentFormat: "Write the colour like #0b7285.",
  pickColor: "Pick a colour",
  logo: "Logo",
  logoHint: (size: string) => `PNG, JPEG, WebP or SVG, up to ${size}. It is also the icon of the browser's tab.`,
  logoTooLarge: "This file is too large.",
  chooseFile: "Choose a file",
  preview: "Preview",
  reset: "Restore the default",
  wasReset: "The default branding was restored.",
};
