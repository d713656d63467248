#include "platform/render/aztec.h"

#include <memory>
#include <stdexcept>

#include <fmt/format.h>
#include <zint.h>

#include "platform/text/append_all.h"

namespace chepiao {

aztec_code aztec_of(std::string_view text) {
  auto const symbol =
      std::unique_ptr<zint_symbol, decltype(&ZBarcode_Delete)>{ZBarcode_Create(), ZBarcode_Delete};
  if (symbol == nullptr) {
    throw std::bad_alloc{};
  }
  symbol->symbology = BARCODE_AZTEC;
  symbol->input_mode = DATA_MODE;
  auto const failed =
      ZBarcode_Encode(symbol.get(), reinterpret_cast<unsigned char const*>(text.data()),
                      static_cast<int>(text.size()));
  if (failed >= ZINT_ERROR) {
    throw std::invalid_argument{symbol->errtxt};
  }
  auto out = aztec_code{.side = static_cast<std::size_t>(symbol->rows), .black = {}};
  out.black.reserve(out.side * out.side);
  for (auto row = std::size_t{0}; row < out.side; ++row) {
    for (auto column = std::size_t{0}; column < out.side; ++column) {
      out.black.push_back((symbol->encoded_data[row][column / 8] >> column % 8 & 1U) != 0);
    }
  }
  return out;
}

std::string svg_of(aztec_code const& code, int pixels) {
  constexpr auto kMargin = std::size_t{2};
  auto const side = code.side + 2 * kMargin;
  auto out = fmt::format(
      R"(<svg xmlns="http://www.w3.org/2000/svg" width="{0}" height="{0}" viewBox="0 0 {1} {1}" shape-rendering="crispEdges"><rect width="{1}" height="{1}" fill="#fff"/><path d=")",
      pixels, side);
  for (auto row = std::size_t{0}; row < code.side; ++row) {
    for (auto column = std::size_t{0}; column < code.side; ++column) {
      if (code.is_black(row, column)) {
        append_all(out, "M", column + kMargin, " ", row + kMargin, "h1v1h-1z");
      }
    }
  }
  return out + "\"/></svg>";
}

}  // namespace chepiao
