"""Takes the weights of Silero VAD out of its ONNX file. The package also has them as safetensors, but those are another model's."""

from collections.abc import Iterator
from io import BytesIO

# The numbers of fields in ONNX's ModelProto, GraphProto and TensorProto.
GRAPH, INITIALIZER, NAME, RAW_DATA = 7, 5, 8, 9
# In the order in which src/features/voice/speech/silero.ts reads them.
LAYERS = [*(f"encoder.{index}.reparam_conv.%s" for index in range(4)), "decoder.rnn.%s_ih", "decoder.rnn.%s_hh", "decoder.decoder.2.%s"]


def varint(stream: BytesIO) -> int:
    (byte,) = stream.read(1)
    return byte if byte < 128 else byte - 128 + 128 * varint(stream)


def fields(message: bytes, wanted: int) -> Iterator[bytes]:
    """The values of one field of a Protocol Buffers message that has no fixed-width numbers."""
    stream = BytesIO(message)
    while stream.tell() < len(message):
        number, wire_type = divmod(varint(stream), 8)
        value = varint(stream)
        data = stream.read({0: 0, 2: value}[wire_type])
        if number == wanted:
            yield data


def weights(onnx: bytes) -> bytes:
    """Each layer's weights and then its biases, as little-endian floats of 32 bits."""
    (graph,) = fields(onnx, GRAPH)
    tensors = {next(fields(one, NAME)).decode(): next(fields(one, RAW_DATA)) for one in fields(graph, INITIALIZER)}
    return b"".join(tensors[f"model.{layer % part}"] for layer in LAYERS for part in ("weight", "bias"))
