# The JSON types of the public API, for tsc. Paths are relative to the project directory.
version: v2
clean: true
inputs:
  - directory: .
    exclude_paths:
      - src/main/proto/usher/internal
plugins:
  - local: protoc-gen-es
    out: src/build/scripts/generated
    opt:
      - target=dts
      - json_types=true
