# Shared by build, check and dev, which source it in web/.
./install
PATH=$PWD/node_modules/.bin:$PATH

# Two runs at a time would write into each other's folders.
exec 9>.cache/lock
flock 9
python3 tools/generate.py

# state FOLDER...: a digest of all files in them and of the build itself.
state() {
  find "$@" build check locales tools vendor types requirements.txt ./*.json -type f -not -name '*.pyc' -print0 |
    sort -z | xargs -0 sha256sum | sha256sum
}
