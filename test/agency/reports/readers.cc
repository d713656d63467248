#include "test/agency/reports/readers.h"

#include <array>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <sstream>
#include <stdexcept>

#include "platform/render/write_table.h"
#include "test/support/temporary_folder.h"

namespace chepiao::sheets::test {
namespace {

std::vector<std::string> parts_of(std::string const& text, char end) {
  auto out = std::vector<std::string>{};
  auto in = std::istringstream{text};
  for (auto part = std::string{}; std::getline(in, part, end);) {
    out.push_back(part);
  }
  return out;
}

template <typename Read>
auto written(table const& t, format as, Read read) {
  auto const folder = chepiao::test::temporary_folder{};
  auto const file = folder.path() / "table";
  if (!write_table(t, as, file)) {
    throw std::runtime_error{"refused"};
  }
  return read(file);
}

lines lines_in(std::string const& text) {
  auto out = lines{};
  for (auto const& each : parts_of(text, '\x1e')) {
    out.push_back(parts_of(each, '\x1f'));
  }
  return out;
}

// The system's own Python has the packages that the system installed.
std::string script(std::string const& name) {
  return "/usr/bin/python3 " CHEPIAO_SOURCE_DIR "/test/agency/reports/" + name;
}

}  // namespace

std::string printed_by(std::string const& command) {
  auto* const from = ::popen(command.c_str(), "r");
  if (from == nullptr) {
    throw std::runtime_error{command};
  }
  auto out = std::string{};
  auto part = std::array<char, 4096>{};
  while (auto const got = std::fread(part.data(), 1, part.size(), from)) {
    out.append(part.data(), got);
  }
  if (::pclose(from) != 0) {
    throw std::runtime_error{command};
  }
  return out;
}

std::string read_file(std::filesystem::path const& file) {
  auto in = std::ifstream{file, std::ios::binary};
  return {std::istreambuf_iterator<char>{in}, {}};
}

lines xlsx_lines(std::filesystem::path const& file) {
  constexpr auto kHeads = 2;
  auto out = lines_in(printed_by(script("read_xlsx.py") + " " + file.string()));
  out.erase(out.begin(), out.begin() + kHeads);
  return out;
}

lines csv_lines(std::filesystem::path const& file) {
  return lines_in(printed_by(script("read_csv.py") + " " + file.string()));
}

std::vector<std::string> pdf_pages(std::filesystem::path const& file) {
  return parts_of(printed_by("pdftotext -layout " + file.string() + " -"), '\f');
}

lines xlsx_lines(table const& t) {
  return written(t, format::xlsx, [](auto const& file) { return xlsx_lines(file); });
}

lines csv_lines(table const& t) {
  return written(t, format::csv, [](auto const& file) { return csv_lines(file); });
}

std::vector<std::string> pdf_pages(table const& t) {
  return written(t, format::pdf, [](auto const& file) { return pdf_pages(file); });
}

}  // namespace chepiao::sheets::test
