#include "agency/nlu/airports.h"

#include <algorithm>
#include <array>

namespace chepiao::intents {
namespace {

struct air_city {
  std::string_view code;  // of its airport, or the city code where it has several
  std::string_view names;
  std::string_view airport_names{};  // of its only airport
};

// 背景 and 伤害 are what speech recognition often writes for 北京 and 上海.
constexpr auto kAirCities = std::to_array<air_city>({
    {"BJS", "北京|帝都|背景|beijing|peking"},
    {"SHA", "上海|魔都|伤害|shanghai"},
    {"CAN", "广州|广洲|廣州|guangzhou|canton", "白云|baiyun"},
    {"SZX", "深圳|shenzhen", "宝安|bao'an|baoan"},
    {"CTU", "成都|chengdu"},
    {"CKG", "重庆|重慶|chongqing", "江北|jiangbei"},
    {"KMG", "昆明|kunming", "长水|changshui"},
    {"XIY", "西安|xi'an|xi’an|xian", "咸阳|xianyang"},
    {"HGH", "杭州|杭洲|hangzhou", "萧山|xiaoshan"},
    {"NKG", "南京|nanjing", "禄口|lukou"},
    {"WUH", "武汉|wuhan", "天河|tianhe"},
    {"CSX", "长沙|changsha", "黄花|huanghua"},
    {"CGO", "郑州|zhengzhou", "新郑|xinzheng"},
    {"XMN", "厦门|xiamen", "高崎|gaoqi"},
    {"TAO", "青岛|qingdao", "胶东|jiaodong"},
    {"HAK", "海口|haikou", "美兰|meilan"},
    {"SYX", "三亚|sanya", "凤凰|phoenix"},
    {"URC", "乌鲁木齐|urumqi", "天山|地窝堡"},
    {"TSN", "天津|tianjin", "滨海|binhai"},
    {"HRB", "哈尔滨|harbin", "太平|taiping"},
    {"SHE", "沈阳|shenyang", "桃仙|taoxian"},
    {"DLC", "大连|dalian", "周水子"},
    {"KWE", "贵阳|guiyang", "龙洞堡"},
    {"TNA", "济南|jinan", "遥墙"},
    {"LHW", "兰州|lanzhou", "中川"},
    {"CGQ", "长春|changchun", "龙嘉"},
    {"NNG", "南宁|nanning", "吴圩"},
    {"FOC", "福州|fuzhou", "长乐"},
    {"TYN", "太原|taiyuan", "武宿"},
    {"NGB", "宁波|ningbo", "栎社"},
    {"WNZ", "温州|wenzhou", "龙湾"},
    {"HFE", "合肥|hefei", "新桥"},
    {"KHN", "南昌|nanchang", "昌北"},
    {"HET", "呼和浩特|呼市|hohhot"},
    {"SJW", "石家庄|shijiazhuang", "正定"},
    {"ZUH", "珠海|zhuhai", "金湾"},
    {"INC", "银川|yinchuan", "河东"},
    {"XNN", "西宁|xining", "曹家堡"},
    {"LXA", "拉萨|lhasa", "贡嘎"},
    {"WUX", "无锡|wuxi", "硕放"},
    {"YNT", "烟台|yantai", "蓬莱"},
    {"JJN", "泉州|晋江|quanzhou", "晋江"},
    {"SWA", "揭阳|汕头|潮汕|jieyang|shantou", "潮汕"},
    {"KWL", "桂林|guilin", "两江"},
    {"LJG", "丽江|lijiang", "三义"},
    {"JHG", "西双版纳|版纳|景洪|xishuangbanna"},
    {"DLU", "大理|dali"},
    {"CZX", "常州|changzhou", "奔牛"},
    {"NTG", "南通|nantong"},
    {"XUZ", "徐州|xuzhou"},
    {"YTY", "扬州|yangzhou"},
    {"YNZ", "盐城|yancheng"},
    {"LYG", "连云港|lianyungang"},
    {"YIW", "义乌|yiwu"},
    {"HSN", "舟山|zhoushan"},
    {"TXN", "黄山|huangshan"},
    {"WEH", "威海|weihai"},
    {"LYI", "临沂|linyi"},
    {"LYA", "洛阳|luoyang"},
    {"YIH", "宜昌|yichang"},
    {"XFN", "襄阳|xiangyang"},
    {"DYG", "张家界|zhangjiajie"},
    {"KOW", "赣州|ganzhou"},
    {"ZHA", "湛江|zhanjiang"},
    {"HUZ", "惠州|huizhou"},
    {"BHY", "北海|beihai"},
    {"LZH", "柳州|liuzhou"},
    {"MIG", "绵阳|mianyang"},
    {"JZH", "九寨沟|jiuzhaigou"},
    {"ZYI", "遵义|zunyi"},
    {"DIG", "香格里拉|迪庆|shangri-la"},
    {"TCZ", "腾冲|tengchong"},
    {"LUM", "芒市|mangshi"},
    {"UYN", "榆林|yulin"},
    {"YCU", "运城|yuncheng"},
    {"DAT", "大同|datong"},
    {"BAV", "包头|baotou"},
    {"DSN", "鄂尔多斯|ordos"},
    {"HLD", "海拉尔|呼伦贝尔|hailar"},
    {"YNJ", "延吉|yanji"},
    {"DNH", "敦煌|dunhuang"},
    {"KHG", "喀什|kashgar"},
    {"KRL", "库尔勒|korla"},
    {"AKU", "阿克苏|aksu"},
    {"YIN", "伊宁|yining"},
    {"HKG", "香港|hong kong|hongkong"},
    {"MFM", "澳门|macau|macao"},
    {"TPE", "台北|taipei"},
    {"KHH", "高雄|kaohsiung"},
    {"TYO", "东京|tokyo"},
    {"OSA", "大阪|osaka"},
    {"NGO", "名古屋|nagoya"},
    {"FUK", "福冈|fukuoka"},
    {"SPK", "札幌|sapporo"},
    {"OKA", "冲绳|okinawa"},
    {"SEL", "首尔|seoul"},
    {"PUS", "釜山|busan"},
    {"CJU", "济州岛|济州|jeju"},
    {"SIN", "新加坡|singapore", "樟宜|changi"},
    {"BKK", "曼谷|bangkok"},
    {"HKT", "普吉岛|普吉|phuket"},
    {"CNX", "清迈|chiang mai"},
    {"KUL", "吉隆坡|kuala lumpur"},
    {"JKT", "雅加达|jakarta"},
    {"DPS", "巴厘岛|bali|denpasar"},
    {"MNL", "马尼拉|manila"},
    {"HAN", "河内|hanoi"},
    {"SGN", "胡志明市|胡志明|ho chi minh city|ho chi minh|saigon"},
    {"DEL", "新德里|德里|new delhi|delhi"},
    {"BOM", "孟买|mumbai"},
    {"MLE", "马累|马尔代夫|maldives"},
    {"KTM", "加德满都|kathmandu"},
    {"ALA", "阿拉木图|almaty"},
    {"DXB", "迪拜|dubai"},
    {"AUH", "阿布扎比|abu dhabi"},
    {"DOH", "多哈|doha"},
    {"RUH", "利雅得|riyadh"},
    {"IST", "伊斯坦布尔|istanbul"},
    {"MOW", "莫斯科|moscow"},
    {"LON", "伦敦|london"},
    {"MAN", "曼彻斯特|manchester"},
    {"PAR", "巴黎|paris"},
    {"FRA", "法兰克福|frankfurt"},
    {"MUC", "慕尼黑|munich"},
    {"BER", "柏林|berlin"},
    {"AMS", "阿姆斯特丹|amsterdam", "史基浦|schiphol"},
    {"BRU", "布鲁塞尔|brussels"},
    {"ZRH", "苏黎世|zurich"},
    {"GVA", "日内瓦|geneva"},
    {"VIE", "维也纳|vienna"},
    {"ROM", "罗马|rome"},
    {"MIL", "米兰|milan"},
    {"MAD", "马德里|madrid"},
    {"BCN", "巴塞罗那|barcelona"},
    {"CPH", "哥本哈根|copenhagen"},
    {"HEL", "赫尔辛基|helsinki"},
    {"ATH", "雅典|athens"},
    {"NYC", "纽约|new york city|new york"},
    {"WAS", "华盛顿|washington"},
    {"BOS", "波士顿|boston"},
    {"CHI", "芝加哥|chicago"},
    {"LAX", "洛杉矶|los angeles"},
    {"SFO", "旧金山|三藩市|san francisco"},
    {"SEA", "西雅图|seattle"},
    {"YVR", "温哥华|vancouver"},
    {"YTO", "多伦多|toronto"},
    {"SAO", "圣保罗|sao paulo"},
    {"SYD", "悉尼|sydney"},
    {"MEL", "墨尔本|melbourne"},
    {"AKL", "奥克兰|auckland"},
    {"CAI", "开罗|cairo"},
    {"ADD", "亚的斯亚贝巴|addis ababa"},
    {"NBO", "内罗毕|nairobi"},
    {"JNB", "约翰内斯堡|johannesburg"},
});

// An airport of a city that has several.
struct city_airport {
  std::string_view code;
  std::string_view city;
  std::string_view names;
};

constexpr auto kCityAirports = std::to_array<city_airport>({
    {"PEK", "BJS", "首都|capital"},
    {"PKX", "BJS", "大兴|daxing"},
    {"SHA", "SHA", "虹桥|hongqiao"},
    {"PVG", "SHA", "浦东|pudong"},
    {"CTU", "CTU", "双流|shuangliu"},
    {"TFU", "CTU", "天府|tianfu"},
    {"TPE", "TPE", "桃园|taoyuan"},
    {"TSA", "TPE", "松山|songshan"},
    {"NRT", "TYO", "成田|narita"},
    {"HND", "TYO", "羽田|haneda"},
    {"KIX", "OSA", "关西|kansai"},
    {"CTS", "SPK", "新千岁|new chitose"},
    {"ICN", "SEL", "仁川|incheon"},
    {"GMP", "SEL", "金浦|gimpo"},
    {"BKK", "BKK", "素万那普|suvarnabhumi"},
    {"DMK", "BKK", "廊曼|don mueang"},
    {"CGK", "JKT", "苏加诺|soekarno-hatta"},
    {"SVO", "MOW", "谢列梅捷沃|sheremetyevo"},
    {"LHR", "LON", "希思罗|希斯罗|heathrow"},
    {"LGW", "LON", "盖特威克|gatwick"},
    {"CDG", "PAR", "戴高乐|charles de gaulle"},
    {"ORY", "PAR", "奥利|orly"},
    {"FCO", "ROM", "菲乌米奇诺|fiumicino"},
    {"MXP", "MIL", "马尔彭萨|malpensa"},
    {"JFK", "NYC", "肯尼迪|jfk"},
    {"EWR", "NYC", "纽瓦克|newark"},
    {"IAD", "WAS", "杜勒斯|dulles"},
    {"ORD", "CHI", "奥黑尔|o'hare"},
    {"YYZ", "YTO", "皮尔逊|toronto pearson"},
    {"GRU", "SAO", "瓜鲁柳斯|guarulhos"},
});

constexpr auto kAirportSuffixes = std::string_view{"国际机场|机场|international airport|airport"};

// The city's name has `length` bytes. An airport's name may follow it.
code_match with_airport(air_city const& city, std::string_view text, std::size_t length) {
  length += text.substr(length).starts_with("市") ? std::string_view{"市"}.size() : 0;
  for (auto const& each : kCityAirports) {
    auto const end = each.city == city.code ? skip_word(text, length, each.names) : length;
    if (end > length) {
      return {each.code, end};
    }
  }
  return {city.code, skip_word(text, length, city.airport_names)};
}

}  // namespace

code_match read_airport_name(std::string_view text) {
  auto best = code_match{};
  auto const offer = [&](code_match match) { best = match.length > best.length ? match : best; };
  for (auto const& city : kAirCities) {
    if (auto const length = longest_word(text, city.names); length > 0) {
      offer(with_airport(city, text, length));
    }
    // Alone, 白云 or 太平 is more likely something else.
    auto const length = longest_word(text, city.airport_names);
    if (length > 0 && skip_word(text, length, kAirportSuffixes) > length) {
      offer({city.code, length});
    }
  }
  for (auto const& each : kCityAirports) {
    offer({each.code, longest_word(text, each.names)});
  }
  return best.length == 0 ? best
                          : code_match{best.code, skip_word(text, best.length, kAirportSuffixes)};
}

bool is_known_airport(std::string_view code) {
  return std::ranges::find(kAirCities, code, &air_city::code) != kAirCities.end() ||
         std::ranges::find(kCityAirports, code, &city_airport::code) != kCityAirports.end();
}

}  // namespace chepiao::intents
