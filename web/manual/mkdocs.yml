# ./build runs this, and sets the variables.
site_name: Flux manual
# Only its path counts. The page for a missing address needs it.
site_url: http://localhost/help/
docs_dir: !ENV MANUAL_PAGES
use_directory_urls: false
strict: true
validation:
  omitted_files: ignore
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
# The usual themes have inline scripts and write HTML from strings, which the node's Content-Security-Policy forbids.
theme:
  name: null
  custom_dir: theme
  static_templates: [404.html]
  search_index_only: true
hooks: [../tools/manual.py]
markdown_extensions:
  - tables: { use_align_attribute: true }
  - toc: { anchorlink: true, toc_depth: 3 }
  - pymdownx.superfences
  - pymdownx.highlight: { use_pygments: false }
