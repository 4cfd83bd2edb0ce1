import java.io.FileInputStream;

/** Keeps a file open until the process is ended, without letting others replace it, as a virus scanner does. */
public class Hold {
    public static void main(String[] args) throws Exception {
        try (FileInputStream file = new FileInputStream(args[0])) {
            System.out.println("open");
            Thread.currentThread().join();
        }
    }
}
