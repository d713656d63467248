#pragma once

#include <cstdint>
#include <exception>
#include <memory>
#include <string>
#include <string_view>

struct XML_ParserStruct;
struct zip;
struct zip_file;

// The container of an .xlsx workbook: a zip archive of XML parts, which may be hostile.

namespace chepiao {

class xlsx_package {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{64} << 20U;

  // `name` is the file's, for messages. Throws unusable_feed: xlsx_damaged, xlsx_too_large.
  xlsx_package(std::string bytes, std::string name);
  xlsx_package(xlsx_package const&) = delete;
  xlsx_package& operator=(xlsx_package const&) = delete;

  bool has(std::string const& part) const;
  std::string const& name() const { return name_; }

  [[noreturn]] void refuse_damaged(std::string_view cause) const;
  [[noreturn]] void refuse_too_large(std::string_view cause) const;

 private:
  friend class xml_part;
  struct closer {
    void operator()(zip*) const;
  };

  std::string bytes_;
  std::string name_;
  std::unique_ptr<zip, closer> archive_;
  std::uint64_t bytes_inflated_ = 0;
};

// The attributes of an element.
class xml_attributes {
 public:
  explicit xml_attributes(char const* const* pairs) : pairs_{pairs} {}
  std::string_view operator[](std::string_view local_name) const;  // empty when absent

 private:
  char const* const* pairs_;
};

// Receiver of XML events. Names have no namespace prefix. It may throw.
class xml_handler {
 public:
  virtual ~xml_handler() = default;
  virtual void open(std::string_view element, xml_attributes) = 0;
  virtual void close(std::string_view /*element*/) {}
  virtual void text(std::string_view) {}
};

// Streaming parser of one part. Refuses a part that is larger than `bytes_max` or packed
// suspiciously well before inflating it, and refuses DTDs, so no entity is ever expanded.
class xml_part {
 public:
  // The package and the handler must outlive this.
  xml_part(xlsx_package&, std::string name, std::uint64_t bytes_max, xml_handler&);
  xml_part(xml_part const&) = delete;
  xml_part& operator=(xml_part const&) = delete;

  bool parse_some();  // false when the whole part had been parsed
  void parse_all();

 private:
  struct closer {
    void operator()(zip_file*) const;
    void operator()(XML_ParserStruct*) const;
  };

  void set_callbacks();
  template <typename Event>
  static void dispatch(void* part, Event);

  xlsx_package& package_;
  std::string name_;
  xml_handler& handler_;
  std::unique_ptr<zip_file, closer> file_;
  std::unique_ptr<XML_ParserStruct, closer> parser_;
  std::uint64_t bytes_left_ = 0;
  std::uint64_t bytes_without_event_ = 0;
  int depth_ = 0;
  bool done_ = false;
  std::exception_ptr failure_;
};

}  // namespace chepiao
