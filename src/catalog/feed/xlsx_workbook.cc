#include "catalog/feed/xlsx_workbook.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>
#include <utility>

#include "catalog/feed/import_report.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kIndexPartBytesMax = std::uint64_t{16} << 20U;
constexpr std::uint64_t kStringsPartBytesMax = std::uint64_t{128} << 20U;
constexpr std::size_t kVisibleSheetsMax = 256;

using element_visitor = std::function<void(std::string_view, xml_attributes)>;

void for_each_element(xlsx_package& package, std::string const& part, element_visitor visit) {
  struct handler final : xml_handler {
    element_visitor visit;
    void open(std::string_view element, xml_attributes attributes) override {
      visit(element, attributes);
    }
  };
  auto elements = handler{};
  elements.visit = std::move(visit);
  xml_part{package, part, kIndexPartBytesMax, elements}.parse_all();
}

struct part_link {
  std::string type;  // the last word of its URI
  std::string part;
};
using part_links = std::map<std::string, part_link, std::less<>>;  // by id

// The relationships of a part; those of the package for "".
part_links links_of(xlsx_package& package, std::filesystem::path const& part) {
  auto const folder = part.parent_path();
  auto const list = (folder / "_rels" / (part.filename().string() + ".rels")).string();
  auto links = part_links{};
  if (!package.has(list)) {
    return links;
  }
  for_each_element(package, list, [&](std::string_view element, xml_attributes attributes) {
    auto const target = attributes["Target"];
    if (element == "Relationship" && target.size() < 256) {
      auto const type = attributes["Type"];
      links.emplace(attributes["Id"],
                    part_link{std::string{type.substr(type.rfind('/') + 1)},
                              (folder / target).lexically_normal().relative_path().string()});
    }
  });
  return links;
}

std::optional<std::string> linked_part(part_links const& links, std::string_view type) {
  auto const found =
      std::ranges::find_if(links, [&](auto const& link) { return link.second.type == type; });
  return found == links.end() ? std::nullopt : std::optional{found->second.part};
}

std::vector<number_format> read_number_formats(xlsx_package& package, std::string const& part) {
  auto custom = std::map<int, number_format>{};
  auto formats = std::vector<number_format>{};
  auto section = std::string{};
  for_each_element(package, part, [&](std::string_view element, xml_attributes attributes) {
    auto const id = parse_integer<int>(attributes["numFmtId"]).value_or(0);
    // Named styles and conditional formats have the same elements, in lists of their own.
    if (element == "numFmts" || element == "cellStyleXfs" || element == "cellXfs" ||
        element == "dxfs") {
      section = element;
    } else if (element == "numFmt" && section == "numFmts") {
      custom[id] = custom_number_format(attributes["formatCode"]);
    } else if (element == "xf" && section == "cellXfs") {
      auto const found = custom.find(id);
      formats.push_back(found == custom.end() ? builtin_number_format(id) : found->second);
    }
  });
  return formats;
}

}  // namespace

void xlsx_text::open(std::string_view element) {
  in_value_ = element == "t" || element == "v";
  in_phonetic_guide_ = in_phonetic_guide_ || element == "rPh";
}

void xlsx_text::close(std::string_view element) {
  in_value_ = false;
  in_phonetic_guide_ = in_phonetic_guide_ && element != "rPh";
}

void xlsx_text::text(std::string_view piece) {
  if (in_value_ && !in_phonetic_guide_) {
    text_ += piece;
  }
}

// Control characters are written as "_x000D_", and a literal "_x" as "_x005F_x".
std::string xlsx_text::take() {
  auto out = std::string{};
  for (auto rest = std::string_view{text_}; !rest.empty();) {
    auto const is_escape = rest.starts_with("_x00") && rest.size() >= 7 && rest[6] == '_';
    auto const code = is_escape ? parse_integer<std::uint8_t>(rest.substr(4, 2), 16) : std::nullopt;
    auto const is_ascii = code && *code < 0x80;
    auto const c = is_ascii ? static_cast<char>(*code) : rest.front();
    rest.remove_prefix(is_ascii ? 7 : 1);
    if (c != '\r') {
      out += c;
    } else if (!rest.starts_with('\n')) {
      out += '\n';
    }
  }
  text_.clear();
  return out;
}

class xlsx_workbook::string_reader final : public xml_handler {
 public:
  explicit string_reader(xlsx_workbook& workbook) : workbook_{workbook} {}

  void open(std::string_view element, xml_attributes) override { text_.open(element); }
  void text(std::string_view piece) override { text_.text(piece); }
  void close(std::string_view element) override {
    text_.close(element);
    if (element == "si") {
      workbook_.strings_ += text_.take();
      workbook_.string_ends_.push_back(static_cast<std::uint32_t>(workbook_.strings_.size()));
    }
  }

 private:
  xlsx_workbook& workbook_;
  xlsx_text text_;
};

xlsx_workbook::xlsx_workbook(xlsx_package& package) {
  auto const main = linked_part(links_of(package, ""), "officeDocument");
  if (!main || !main->ends_with(".xml")) {
    throw unusable_feed{"unsupported_format",
                        package.name() + (package.has("content.xml")
                                              ? " is an OpenDocument (.ods) file"
                                              : " is an archive, but not an .xlsx workbook")};
  }
  auto const links = links_of(package, *main);
  for_each_element(package, *main, [&](std::string_view element, xml_attributes attributes) {
    if (element == "workbookPr") {
      auto const flag = attributes["date1904"];
      dates_from_1904_ = dates_from_1904_ || flag == "1" || flag == "true";
    }
    auto const link = element == "sheet" ? links.find(attributes["id"]) : links.end();
    auto const state = attributes["state"];
    if (link != links.end() && link->second.type == "worksheet" &&
        (state.empty() || state == "visible")) {
      sheets_.push_back({std::string{attributes["name"]}, link->second.part});
    }
    if (sheets_.size() > kVisibleSheetsMax) {
      package.refuse_too_large("it has more than 256 sheets");
    }
  });
  if (sheets_.empty()) {
    package.refuse_damaged("it has no visible sheet");
  }
  if (auto const part = linked_part(links, "styles")) {
    formats_ = read_number_formats(package, *part);
  }
  // Some writers link the part although they have no strings to put there.
  if (auto const part = linked_part(links, "sharedStrings"); part && package.has(*part)) {
    auto strings = string_reader{*this};
    xml_part{package, *part, kStringsPartBytesMax, strings}.parse_all();
  }
}

std::optional<std::string_view> xlsx_workbook::shared_string(std::size_t index) const {
  if (index >= string_ends_.size()) {
    return std::nullopt;
  }
  auto const begin = index == 0 ? 0U : string_ends_[index - 1];
  return std::string_view{strings_}.substr(begin, string_ends_[index] - begin);
}

std::string xlsx_workbook::number_text(std::string_view stored, std::size_t style) const {
  return number_cell_text(stored, style < formats_.size() ? formats_[style] : number_format{},
                          dates_from_1904_);
}

}  // namespace chepiao
